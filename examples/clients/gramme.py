"""Requests to a ring, with the library Requests. Copy this file; docs/use/clients.md explains it.

The settings are the variables GRAMME_NODE, GRAMME_CA, GRAMME_USER and GRAMME_SECRET_FILE.
"""

import json
import os
import re
import secrets
import ssl
import threading
import time
from collections import namedtuple
from concurrent.futures import Future, wait
from math import inf
from pathlib import Path
from time import monotonic
from urllib.parse import quote

import requests
from urllib3.exceptions import ConnectTimeoutError, HTTPError

Response = namedtuple("Response", "status headers body")

# In seconds of silence: a node then receives a ping, and then no further request.
_PING_AFTER, _AVOID_AFTER = 0.5, 1
_TICK = 0.05
_LATER = ("repeat", "raised")  # The attempts that follow one which may have an effect.
_NAMED_KEY = re.compile(r"(/types/[^/]+)?/buckets/[^/]+/(keys|datatypes|counters)/[^/?]")


class Unavailable(Exception):
    """No node has served the request in time. Nothing has changed."""


class OutcomeUnknown(Exception):
    """The write takes effect at most once, perhaps later. Read the key."""


def key_path(bucket_type, bucket, key):
    names = (quote(name, safe="") for name in (bucket_type, bucket, key))
    return "/types/{}/buckets/{}/keys/{}".format(*names)


def expect(response, *statuses):
    """Returns the response, or raises an error if it has another status."""
    if response.status not in statuses:
        raise RuntimeError(_describe(response))
    return response


class Ring:
    """The kept connections to all nodes. Threads share one; create it after a fork."""

    def __init__(self, variables=os.environ, connect_timeout=2, deadline=10):
        """Both limits are in seconds. After the deadline, a request begins no further attempt."""
        listed = variables.get("GRAMME_NODE") or "127.0.0.1:8098"
        ca, user = variables.get("GRAMME_CA"), variables.get("GRAMME_USER")
        secret = variables.get("GRAMME_SECRET_FILE")
        is_tls = "https://" in listed or ("http://" not in listed and (ca or user))
        if user and not (is_tls and secret):
            raise ValueError("GRAMME_USER needs https and GRAMME_SECRET_FILE")
        if ca:
            ssl.create_default_context(cafile=ca)  # A wrong file fails here, not at each node.
        login = (user.encode(), Path(secret).read_bytes().rstrip(b"\r\n")) if user else None
        scheme = "https://" if is_tls else "http://"
        urls = [scheme + each.split("://")[-1].strip(" /") for each in listed.split(",")]
        self._nodes = [_Node(url, ca, login, connect_timeout) for url in urls]
        self._deadline = deadline

    def read(self, path):
        """Returns all JSON values of a key, and their context."""
        response = self.send("GET", path)
        context = response.headers.get("X-Riak-Vclock")
        if response.headers.get("X-Gramme-Reason") == "not_found":
            return [], context
        document = json.loads(expect(response, 200, 300).body)
        if response.status == 200:
            return [document], context
        return [each["value"] for each in document["siblings"] if not each["deleted"]], context

    def write(self, path, value, context=None):
        """Stores JSON in place of the values that the context covers."""
        headers = {"Content-Type": "application/json", "X-Riak-Vclock": context}
        expect(self.send("PUT", path, headers, json.dumps(value)), 204)

    def send(self, method, path, headers=None, body=None, params=None):
        """Returns the response of a node that serves the request. The body is text or bytes.

        A write takes effect at most once. The node rejects a retry that could repeat its effect.
        """
        headers, params = headers or {}, {"timeout": 5000, **(params or {})}
        body = body.encode() if isinstance(body, str) else body
        waiting = int(params.get("wait", 0)) / 1000
        seconds = waiting + int(params["timeout"]) / 1000
        end = monotonic() + waiting + self._deadline
        is_write = method not in ("GET", "HEAD")
        has_identity = is_write and _NAMED_KEY.match(path)
        nonce, attempt, pauses, failures = secrets.token_hex(5), "first", {}, {}
        while node := self._choose(pauses, end):
            if attempt == "first":
                micros = time.time_ns() // 1000
            if has_identity:
                headers = {**headers, "X-Gramme-Write": f"{micros} {nonce} {attempt}"}
            pauses[node] = monotonic() + 1
            try:
                response = node.exchange(
                    method, path, seconds, headers=headers, data=body, params=params
                )
            except _NoResponse as error:
                failures[node], has_no_effect = error, error.is_unsent
            else:
                status, got = response.status, response.headers
                reason = got.get("X-Gramme-Reason")
                is_final = reason == "not_repeated" or status not in (408, 500, 502, 503, 504)
                if is_final and attempt in _LATER and status >= 400 and reason != "not_found":
                    raise OutcomeUnknown(_describe(response))  # It is true only of this attempt.
                if is_final and "X-Gramme-Write-Time" in got and attempt != "raised":
                    # The write is stored, and has lost against one from a faster clock.
                    micros, attempt, pauses[node] = got["X-Gramme-Write-Time"], "raised", 0
                    continue
                if is_final:
                    return response
                if "X-Gramme-Write-Time" in got and attempt == "first":
                    # The key has a later version, or this clock is wrong.
                    micros, attempt, pauses[node] = got["X-Gramme-Write-Time"], "corrected", 0
                    continue
                failures[node], pause = _describe(response), got.get("Retry-After", "")
                pauses[node] = monotonic() + (max(1, int(pause)) if pause.isdecimal() else 1)
                has_no_effect = reason == "not_ready" or (pause and "X-Gramme-Consistent" in got)
            if is_write and not has_no_effect and attempt != "raised":
                attempt = "repeat"
                if not has_identity:
                    break
        text = "; ".join(f"{it.url}: {failures.get(it, it.failure)}" for it in self._nodes)
        raise OutcomeUnknown(text) if attempt in _LATER else Unavailable(text)

    def _choose(self, pauses, end):
        """Waits for any node that has just responded, so a dead one delays nothing."""
        while (now := monotonic()) < end:
            pings = [ping for node in self._nodes if (ping := node.ping())]
            live = [it for it in self._nodes if now - it.responded < _AVOID_AFTER]
            if ready := [it for it in live if pauses.get(it, 0) <= now]:
                return secrets.choice(ready)
            # The extra future never ends, so this also waits if no ping is on its way.
            wait([*pings, Future()], _TICK, "FIRST_COMPLETED")
        return None


class _NoResponse(Exception):
    def __init__(self, cause, is_unsent=False):
        super().__init__(cause)
        self.is_unsent = is_unsent


class _Node:
    def __init__(self, url, ca, login, timeout):
        self.url, self.responded, self.failure = url, -inf, "no response"
        self._timeout, self._ping, self._pinged, self._lock = timeout, None, -inf, threading.Lock()
        self._session = session = requests.Session()
        session.trust_env = False  # Other variables would replace the CA, or add a proxy.
        session.verify, session.auth = ca or True, login
        session.headers["Accept"] = "application/json, */*;q=0.1"
        session.headers["Accept-Encoding"] = "identity"
        session.mount(url, requests.adapters.HTTPAdapter(pool_maxsize=64, max_retries=0))

    def ping(self):
        """Pings a silent node in the background. Returns the ping that is on its way, if any."""
        with self._lock:
            if self._ping and self._ping.done():
                self._ping = None
            if not self._ping and monotonic() - max(self.responded, self._pinged) > _PING_AFTER:
                self._ping, self._pinged = self._start("GET", "/ping", 0), monotonic()
            return self._ping

    def exchange(self, method, path, seconds, **options):
        """A kept connection does not show that its host has died, but the pings do."""
        alive, result = monotonic(), self._start(method, path, seconds, **options)
        while not wait([result], _TICK).done:
            alive = max(alive, self.responded)
            if monotonic() - alive >= self._timeout:
                raise _NoResponse(f"silent for {self._timeout} s")
            self.ping()
        return result.result()

    def _start(self, method, path, seconds, **options):
        # Requests would remove the names . and .. from the path.
        url = self.url + path.replace("/.", "/%2E")
        options["timeout"] = self._timeout, self._timeout + seconds
        result = Future()

        def run():
            try:
                result.set_result(self._request(method, url, options))
            except Exception as error:  # noqa: BLE001 - The caller raises it.
                result.set_exception(error)

        threading.Thread(target=run, daemon=True).start()
        return result

    def _request(self, method, url, options):
        try:
            got = self._session.request(method, url, allow_redirects=False, stream=True, **options)
            response = Response(got.status_code, got.headers, got.raw.read())
        except (requests.ConnectionError, requests.Timeout, HTTPError) as error:
            self.responded, self.failure = -inf, error
            cause = getattr(error.args[0], "reason", None)
            # This class includes a refused connection and an unknown name.
            raise _NoResponse(error, isinstance(cause, ConnectTimeoutError)) from error
        self.responded = monotonic()
        return response


def _describe(response):
    return f"{response.status} {response.body.decode(errors='replace').strip()}"
