// Uses a gateway through node-redis, ioredis and connect-redis with their defaults. REDIS_URL names it.
import assert from "node:assert/strict";
import { once } from "node:events";
import { RedisStore } from "connect-redis";
import express from "express";
import session from "express-session";
import { Redis } from "ioredis";
import { createClient } from "redis";

const url = process.env.REDIS_URL;
const fields = Object.fromEntries(Array.from({ length: 300 }, (_, n) => [`f${n}`, "v"]));

async function checkNodeRedis(client) {
  const replies = await Promise.all([client.set("js", "hello", { EX: 100 }), client.get("js"), client.get("none")]);
  assert.deepEqual(replies, ["OK", "hello", null]);
  assert.equal(await client.hSet("js-hash", fields), 300);
  assert.deepEqual({ ...(await client.hGetAll("js-hash")) }, fields);
  let scanned = 0;
  for await (const page of client.hScanIterator("js-hash")) scanned += page.length;
  assert.equal(scanned, 300);
  assert.equal(await client.del(["js", "js-hash"]), 2);
  await assert.rejects(client.multi().set("js", "a").set("other", "b").exec(), /GATEWAY_ALLOW_NON_ATOMIC/);
  assert.deepEqual(await client.multi().incr("js").getDel("js").exec(), [1, "1"]);
}

async function checkIoredis() {
  const client = new Redis(url);
  const replies = await client.pipeline().set("io", "hello", "EX", 100).get("io").hset("io-hash", fields).exec();
  assert.deepEqual(replies, [[null, "OK"], [null, "hello"], [null, 300]]);
  assert.deepEqual(await client.hgetall("io-hash"), fields);
  await assert.rejects(client.lpush("io", "a"), /not supported/);
  await client.quit();
}

async function checkSessions(client) {
  const app = express();
  app.use(session({ store: new RedisStore({ client }), secret: "test", resave: false, saveUninitialized: false }));
  app.get("/login", (request, response) => {
    request.session.user = "ada";
    response.end();
  });
  app.get("/user", (request, response) => response.end(request.session.user ?? "nobody"));
  app.get("/logout", (request, response) => request.session.destroy(() => response.end()));
  const server = app.listen(0, "127.0.0.1");
  await once(server, "listening");

  let cookie = "";
  async function visit(path) {
    const response = await fetch(`http://127.0.0.1:${server.address().port}${path}`, { headers: { cookie } });
    cookie = response.headers.get("set-cookie")?.split(";")[0] ?? cookie;
    return response.text();
  }
  await visit("/login");
  assert.equal(await visit("/user"), "ada");
  await visit("/logout");
  assert.equal(await visit("/user"), "nobody");
  server.close();
}

for (const options of [{}, { RESP: 2 }, { RESP: 3 }]) {
  const client = await createClient({ url, ...options }).connect();
  await checkNodeRedis(client);
  await checkSessions(client);
  await client.close();
}
await checkIoredis();
process.stdout.write("ok\n");
