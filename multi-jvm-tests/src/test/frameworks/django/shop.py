"""The shop with Django's cache for Redis, and sessions in that cache."""

import os

from django.conf import settings
from django.core.cache import cache
from django.core.management import execute_from_command_line
from django.http import HttpResponse
from django.urls import path

CACHES = {
    "default": {
        "BACKEND": "django.core.cache.backends.redis.RedisCache",
        "LOCATION": os.environ["REDIS_URL"],
    }
}
SESSION_ENGINE = "django.contrib.sessions.backends.cache"


def log_in(request):
    request.session.cycle_key()
    request.session["user"] = request.GET["user"]
    request.session.set_expiry(int(request.GET["seconds"]))
    return HttpResponse("ok")


def change(request):
    request.session["item"] = request.GET["item"]
    return HttpResponse("ok")


def show(request):
    return HttpResponse(",".join(request.session.get(name, "-") for name in ("user", "item")))


def log_out(request):
    request.session.flush()
    return HttpResponse("ok")


def fetch(request):
    key = request.GET["key"]
    if not cache.get_many([key]):
        cache.set_many({key: request.GET["value"], key + ":fetched": True})
    cache.touch(key)
    return HttpResponse(cache.get(key))


def delete(request):
    cache.delete(request.GET["key"])
    return HttpResponse("ok")


def clear(request):
    cache.clear()
    return HttpResponse("ok")


def limited(request):
    key = "limit:" + request.GET["client"]
    cache.add(key, 0, 600)
    return HttpResponse("ok") if cache.incr(key) <= 3 else HttpResponse(status=429)


urlpatterns = [
    path("login", log_in),
    path("change", change),
    path("show", show),
    path("logout", log_out),
    path("cache/fetch", fetch),
    path("cache/delete", delete),
    path("cache/clear", clear),
    path("limited", limited),
]

settings.configure(
    ALLOWED_HOSTS=["127.0.0.1"],
    CACHES=CACHES,
    MIDDLEWARE=["django.contrib.sessions.middleware.SessionMiddleware"],
    ROOT_URLCONF=__name__,
    SECRET_KEY="only for tests",
    SESSION_ENGINE=SESSION_ENGINE,
)
execute_from_command_line(["shop", "runserver", "--noreload", "127.0.0.1:" + os.environ["PORT"]])
