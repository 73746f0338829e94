"""Uses a gateway through redis-py with its defaults. REDIS_URL names it."""

import os

import redis


def check(client: redis.Redis) -> None:
    assert client.set("py", "hello", ex=100)
    assert client.get("py") == b"hello"
    assert 0 < client.ttl("py") <= 100
    assert client.mget("py", "none") == [b"hello", None]

    fields = {f"f{n}".encode(): b"v" for n in range(300)}
    assert client.hset("py-hash", mapping=fields) == 300
    assert client.hgetall("py-hash") == fields
    assert dict(client.hscan_iter("py-hash")) == fields
    assert client.hexpire("py-hash", 100, "f1", "none") == [1, -2]

    pipeline = client.pipeline(transaction=False)
    assert pipeline.set("py", "a").get("py").delete("py", "py-hash").execute() == [True, b"a", 2]
    try:
        client.pipeline().set("py", "b").set("other", "c").execute()
        raise AssertionError("a transaction on two keys has run")
    except redis.ResponseError as error:
        assert "GATEWAY_ALLOW_NON_ATOMIC" in str(error), error
    assert client.pipeline().incr("py").getdel("py").execute() == [1, b"1"]


url = os.environ["REDIS_URL"]
for options in ({}, {"protocol": 2}, {"protocol": 3}):
    check(redis.from_url(url, **options))
print("ok")
