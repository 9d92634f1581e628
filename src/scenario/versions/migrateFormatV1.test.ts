/** Tests that migrating a version 1 document preserves the defaults that have since changed. */
import { describe, expect, it } from 'vitest';
import { migrateFormatV1ToV2 } from './migrateFormatV1';
import { loadScenarioDocument } from '../loadScenario';

async function getMigratedParams(document: object): Promise<unknown> {
  const loaded = await loadScenarioDocument({ v: 1, nodes: 3, ...document }, 'link');
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  return loaded.value.scenario.params;
}

describe('etcd', () => {
  it('defaults to PreVote off and careful clients, and keeps explicit values', async () => {
    expect(await getMigratedParams({ algorithm: 'etcd' })).toEqual({
      preVote: false,
      careful: true,
      checkKey: true,
    });
    const explicitDocument = { algorithm: 'etcd', params: { preVote: true, ttlMs: 9000 } };
    expect(await getMigratedParams(explicitDocument)).toMatchObject({ preVote: true, ttlMs: 9000 });
  });
});

describe('consul', () => {
  const migrateConsul = (params: object): Promise<unknown> =>
    getMigratedParams({ algorithm: 'consul', params });

  it('defaults to PreVote off, the old Raft timeouts, and leaders that stop after their TTL', async () => {
    expect(await getMigratedParams({ algorithm: 'consul' })).toMatchObject({
      preVote: false,
      electionTimeoutMs: [1000, 2000],
      heartbeatMs: 100,
      careful: true,
      retryMs: 5000,
    });
  });

  it('keeps explicit values', async () => {
    const explicit = { preVote: true, electionTimeoutMs: [150, 300], heartbeatMs: 30 };
    expect(await migrateConsul(explicit)).toMatchObject(explicit);
  });

  it('retries after a third of the lock-delay', async () => {
    expect(await migrateConsul({ lockDelayMs: 1000, ttlMs: 1000 })).toMatchObject({
      retryMs: 333.333,
    });
    expect(await migrateConsul({ lockDelayMs: 0, ttlMs: 600 })).toMatchObject({ retryMs: 20 });
    expect(await migrateConsul({ lockDelayMs: 0, ttlMs: 1 })).toMatchObject({ retryMs: 1 });
  });

  it('caps the lock-delay at one minute but keeps the original retry interval', async () => {
    const longer = { lockDelayMs: 60_000, retryMs: 60_000 };
    expect(await migrateConsul({ lockDelayMs: 180_000 })).toMatchObject(longer);
  });
});

describe('zookeeper', () => {
  it('stops a disconnected leader unless obeyDisconnected was false', () => {
    const params = (given: object) =>
      migrateFormatV1ToV2({ algorithm: 'zookeeper', params: { ...given } });
    expect(migrateFormatV1ToV2({ algorithm: 'zookeeper' })['params']).toEqual({ careful: true });
    expect(params({ tickMs: 50 })['params']).toEqual({ tickMs: 50, careful: true });
    expect(params({ obeyDisconnected: false })['params']).toEqual({ careful: false });
  });
});

it('leaves other algorithms and malformed documents unchanged', () => {
  for (const document of [
    { v: 1, algorithm: 'raft', params: { preVote: true } },
    { v: 1, algorithm: 'consul', params: 'none' },
    { v: 1, algorithm: 'toString' },
    { v: 1, algorithm: 7 },
  ]) {
    expect(migrateFormatV1ToV2(document)).toBe(document);
  }
});
