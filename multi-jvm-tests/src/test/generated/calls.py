"""The calls of GeneratedClientsTest. The arguments are a URL, a bucket and the values."""

import json
import sys
import time

import openapi_client as api

url, bucket, values = sys.argv[1:]
client = api.ApiClient(api.Configuration(host=url, retries=0))
keys, buckets = api.KeysApi(client), api.BucketsApi(client)
indexes, feeds = api.IndexesApi(client), api.FeedsApi(client)

buckets.create_type(bucket, api.Properties(props={"datatype": "map"}))
buckets.set_properties(bucket, api.Properties(props={"gramme_changes": True}))
assert bucket in buckets.list_types().types
assert buckets.get_properties(bucket).props["gramme_changes"]
indexes.declare_index(bucket, "city_bin", api.Declaration(field="/city"))
while not indexes.get_index(bucket, "city_bin").built:
    time.sleep(0.1)
cursor = feeds.get_changes(bucket).cursor

for key, value in json.loads(values).items():
    keys.put_value(bucket, key, value)
    assert keys.get_value(bucket, key) == value, key

try:
    keys.put_value(bucket, "text", None)
    raise AssertionError("None has replaced a value")
except api.ApiException as rejection:
    assert rejection.status == 400
keys.batch(bucket, api.Batch(write=[api.BatchWrite(key="null", value=None)]))
assert keys.get_value_without_preload_content(bucket, "null").data == b"null"

for bucket_type in ("default", "strict"):
    keys.put_value_of_type(bucket_type, bucket, "renewed", [1], x_gramme_expires_in=100)
    keys.renew_value_of_type(bucket_type, bucket, "renewed", x_gramme_expires_in=5000)
keys.put_value_of_type("strict", bucket, "patched", {"a": 1, "b": 2})
keys.patch_value_of_type("strict", bucket, "patched", {"b": None, "c": 3})

writes = [{"key": "batched", "value": {"n": None}}, {"key": "deleted", "delete": True}]
keys.batch(bucket, api.Batch(write=[api.BatchWrite(**each) for each in writes]))
assert keys.batch(bucket, api.Batch(get=["batched"])).results[0].siblings[0].value == {"n": None}

keys.update_data_type(bucket, bucket, "cart", {"update": {"tea_counter": 2}})
cart = keys.batch_of_type(bucket, bucket, api.Batch(get=["cart"])).results[0]
assert cart.value == {"tea_counter": 2}
keys.add_to_counter("counters", bucket, "-3")
assert keys.get_counter("counters", bucket) == "-3"

assert indexes.query_term(bucket, "city_bin", "Oslo", count=True).count == 1
assert indexes.query_range(bucket, "city_bin", "A", "Z", values=True).results[0]["term"] == "Oslo"

seen = set()
while not seen >= {("batched", False), ("deleted", True)}:
    page = feeds.get_changes(bucket, cursor=cursor, wait=1000)
    seen |= {(change.key, change.deleted) for change in page.changes}
    cursor = page.cursor
