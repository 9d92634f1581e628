/** Tests that migrating a version 1 document preserves the defaults that have since changed. */
import { describe, expect, it } from 'vitest';
import { fromVersion1 } from './fromVersion1';
import { loadDocument } from './load';

async function paramsOf(document: object): Promise<unknown> {
  const loaded = await loadDocument({ v: 1, nodes: 3, ...document }, 'link');
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.value.scenario.params;
}

describe('etcd', () => {
  it("defaults to PreVote off and careful clients, and keeps explicit values", async () => {
    expect(await paramsOf({ algorithm: 'etcd' })).toEqual({
      preVote: false,
      careful: true,
      checkKey: true,
    });
    const asked = { algorithm: 'etcd', params: { preVote: true, ttlMs: 9000 } };
    expect(await paramsOf(asked)).toMatchObject({ preVote: true, ttlMs: 9000 });
  });
});

describe('consul', () => {
  const ask = (params: object): Promise<unknown> => paramsOf({ algorithm: 'consul', params });

  it("defaults to PreVote off, the old Raft timeouts, and leaders that stop after their TTL", async () => {
    expect(await paramsOf({ algorithm: 'consul' })).toMatchObject({
      preVote: false,
      electionTimeoutMs: [1000, 2000],
      heartbeatMs: 100,
      careful: true,
      retryMs: 5000,
    });
  });

  it("keeps explicit values", async () => {
    const said = { preVote: true, electionTimeoutMs: [150, 300], heartbeatMs: 30 };
    expect(await ask(said)).toMatchObject(said);
  });

  it("retries after a third of the lock-delay", async () => {
    expect(await ask({ lockDelayMs: 1000, ttlMs: 1000 })).toMatchObject({ retryMs: 333.333 });
    expect(await ask({ lockDelayMs: 0, ttlMs: 600 })).toMatchObject({ retryMs: 20 });
    expect(await ask({ lockDelayMs: 0, ttlMs: 1 })).toMatchObject({ retryMs: 1 });
  });

  it("caps the lock-delay at one minute but keeps the original retry interval", async () => {
    const longer = { lockDelayMs: 60_000, retryMs: 60_000 };
    expect(await ask({ lockDelayMs: 180_000 })).toMatchObject(longer);
  });
});

describe('zookeeper', () => {
  it("stops a disconnected leader unless obeyDisconnected was false", () => {
    const params = (given: object) =>
      fromVersion1({ algorithm: 'zookeeper', params: { ...given } });
    expect(fromVersion1({ algorithm: 'zookeeper' })['params']).toEqual({ careful: true });
    expect(params({ tickMs: 50 })['params']).toEqual({ tickMs: 50, careful: true });
    expect(params({ obeyDisconnected: false })['params']).toEqual({ careful: false });
  });
});

it("leaves other algorithms and malformed documents unchanged", () => {
  for (const document of [
    { v: 1, algorithm: 'raft', params: { preVote: true } },
    { v: 1, algorithm: 'consul', params: 'none' },
    { v: 1, algorithm: 'toString' },
    { v: 1, algorithm: 7 },
  ]) {
    expect(fromVersion1(document)).toBe(document);
  }
});
