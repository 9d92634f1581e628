/**
 * Checks the published fencing cases (Burrows 2006, 2.4; Kleppmann 2016 and 2017): a leader that
 * pauses between its check and its charge, which requests fencing rejects, and which safeguards
 * prevent a double charge at the bank.
 */
import { describe, expect, it } from 'vitest';
import type { Json } from '../../../engine/protocol';
import { runPresetAndSummarize, runScenarioAndSummarize } from '../../testing/runAndSummarize';
import { scenarios } from '../scenarios';

type JsonObject = { readonly [name: string]: Json };

/**
 * Builds a scenario in which the leader n1 accepts a purchase at 210 ms, pauses at 240 ms before
 * charging the customer, and resumes at 1240 ms.
 */
function createPauseScenario(workload: JsonObject, more: readonly Json[] = []): JsonObject {
  return {
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    seed: '3',
    network: { delayMs: 10 },
    untilMs: 3000,
    initial: { leader: 'n1' },
    workload: { kind: 'payments', customers: 1, ...workload },
    commands: [{ atMs: 240, do: 'pause', node: 'n1', forMs: 1000 }, ...more],
  };
}

const getMetrics = async (document: JsonObject) =>
  (await runScenarioAndSummarize(document)).workload ?? {};

/** Coordination services, each with a pause that outlasts the holder's session, lease or lock. */
const SERVICES: readonly (readonly [algorithm: string, params: JsonObject, forMs: number])[] = [
  ['etcd', { ttlMs: 3000, keepAliveMs: 800, careful: true }, 8000],
  [
    'consul',
    {
      ttlMs: 1000,
      lockDelayMs: 600,
      retryMs: 200,
      careful: true,
      electionTimeoutMs: [1000, 2000],
      heartbeatMs: 100,
    },
    6000,
  ],
  ['kubernetes', { leaseDurationMs: 3000, renewDeadlineMs: 2000, retryPeriodMs: 200 }, 6000],
  ['zookeeper', { careful: true }, 6000],
  [
    'chubby',
    {
      leaseMs: 600,
      renewEveryMs: 200,
      backoffMs: [50, 250],
      sessionLeaseMs: 1200,
      graceMs: 3000,
      lockDelayMs: 800,
      clients: 3,
    },
    9000,
  ],
];

describe('C-F1: a leader that pauses between its check and its charge', () => {
  it('C-F1: charges an invoice that the new leader has already charged', async () => {
    expect(await getMetrics(createPauseScenario({}))).toMatchObject({
      doubleCharges: 1,
      refused: 0,
    });
  });
});

describe('C-F2: a resource that remembers the highest token', () => {
  it('C-F2: rejects the late charge, even after a crash and restart', async () => {
    const fenced = { fence: 'bank' };
    expect(await getMetrics(createPauseScenario(fenced))).toMatchObject({
      doubleCharges: 0,
      refused: 1,
    });
    const crash = [
      { atMs: 1100, do: 'crash', node: 'b1' },
      { atMs: 1150, do: 'restart', node: 'b1' },
    ];
    expect(await getMetrics(createPauseScenario(fenced, crash))).toMatchObject({
      doubleCharges: 0,
      refused: 1,
    });
  });

  it('C-F2: accepts the late charge if it has not seen the new leader’s token', async () => {
    // Block the customer's `Order` messages to the other servers, so that the next leader has
    // nothing to charge.
    const blockOrders = { atMs: 200, do: 'block', types: ['Order'], to: ['n2', 'n3'] };
    const { refused, charges = 0 } = await getMetrics(
      createPauseScenario({ fence: 'bank' }, [blockOrders]),
    );
    expect(refused).toBe(0);
    expect(charges).toBeGreaterThan(0);
  });

  it('C-F2: accepts repeated charges with the same token', async () => {
    const faultFree = { ...createPauseScenario({ fence: 'bank' }), commands: [] };
    const { charges = 0, refused } = await getMetrics(faultFree);
    expect(charges).toBeGreaterThan(10);
    expect(refused).toBe(0);
  });

  it.each(SERVICES)(
    'C-F2: rejects the late charge using the token that %s grants',
    async (algorithm, params, forMs) => {
      const run = (workload: JsonObject): JsonObject => ({
        v: 2,
        algorithm,
        nodes: 3,
        seed: '3',
        params,
        untilMs: 5000 + forMs,
        workload: { kind: 'payments', customers: 1, everyMs: 400, workMs: 700, ...workload },
        commands: [{ atMs: 3000, do: 'pause', node: 'leader', forMs }],
      });
      const unfenced = await getMetrics(run({}));
      expect(unfenced).toMatchObject({ doubleCharges: 1 });
      expect(await getMetrics(run({ fence: 'bank' }))).toMatchObject({
        doubleCharges: 0,
        refused: 1,
      });
    },
  );
});

describe('C-F3: safeguards against double charges', () => {
  it('C-F3: an idempotency key prevents the double charge, but fencing at the database does not', async () => {
    expect(await getMetrics(createPauseScenario({ fence: 'database' }))).toMatchObject({
      doubleCharges: 1,
    });
    expect(await getMetrics(createPauseScenario({ idempotency: true }))).toMatchObject({
      doubleCharges: 0,
    });
  });

  it('C-F3: a retry with a known key gets the saved result even if its token is stale', async () => {
    const both = { fence: 'bank', idempotency: true };
    expect(await getMetrics(createPauseScenario(both))).toMatchObject({
      doubleCharges: 0,
      refused: 0,
    });
  });

  it('C-F3: only an idempotency key helps after a crash between Charge and Mark', async () => {
    const crashed = scenarios.find(({ id }) => id === 'crash-between')?.scenario as JsonObject;
    expect((await runPresetAndSummarize(scenarios, 'crash-between')).workload).toMatchObject({
      doubleCharges: 1,
    });
    const keyed = { kind: 'payments', customers: 1, idempotency: true };
    expect(await getMetrics({ ...crashed, workload: keyed })).toMatchObject({ doubleCharges: 0 });
  });
});
