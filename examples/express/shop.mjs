/** The shop with Express, connect-redis and express-rate-limit. */
import { RedisStore } from 'connect-redis';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import session from 'express-session';
import { RedisStore as LimitStore } from 'rate-limit-redis';
import { createClient } from 'redis';

const app = express();
const secret = 'only for this example';

const client = createClient({ url: process.env.REDIS_URL });
await client.on('error', console.error).connect();
const store = new RedisStore({ client });
app.use(session({ store, secret, resave: false, saveUninitialized: false }));
const limits = new LimitStore({ sendCommand: (...words) => client.sendCommand(words) });

app.get('/login', (request, response, fail) => {
  const { item } = request.session;
  request.session.regenerate((error) => {
    if (error) return fail(error);
    Object.assign(request.session, { user: request.query.user, item });
    request.session.cookie.maxAge = 1000 * request.query.seconds;
    request.session.save(confirm(response, fail));
  });
});

app.get('/change', (request, response, fail) => {
  request.session.item = request.query.item;
  request.session.save(confirm(response, fail));
});

app.get('/show', ({ session: { user = '-', item = '-' } }, response) => {
  response.send(`${user},${item}`);
});

app.get('/logout', (request, response, fail) => request.session.destroy(confirm(response, fail)));

app.get('/cache/clear', (_, response, fail) => store.clear(confirm(response, fail)));

app.get(
  '/limited',
  rateLimit({ store: limits, limit: 3, windowMs: 600_000, keyGenerator: (it) => it.query.client }),
  (_, response) => response.send('ok'),
);

/** By itself, express-session sends the status before it has saved the session. */
function confirm(response, fail) {
  return (error) => (error ? fail(error) : response.send('ok'));
}

app.listen(process.env.PORT, '127.0.0.1');
