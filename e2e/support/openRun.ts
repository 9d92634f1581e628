/** Opens the page at a run, and the scenarios that several specs share. */
import type { Page } from 'playwright/test';
import { scenarios as bullyScenarios } from '../../src/algorithms/bully/scenarios';
import type { Scenario } from '../../src/scenario/types';
import { ConclavePage } from './conclavePageObject';
import type { TestClusterStateName } from './findMomentInClusterState';
import { findMomentInClusterState } from './findMomentInClusterState';
import type { RunMomentWithShareLink } from './runMomentShareLinks';
import { findFirstMatchingMoment, getSelfDeclaredLeaders } from './runMomentShareLinks';

/** n3 leads until it crashes. */
export const RAFT_FAILOVER: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '3',
  commands: [{ atMs: 1200, do: 'crash', node: 'leader' }],
};

/** n5 leads until it is cut off, and the others elect n1. */
export const RAFT_PARTITION: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '2',
  commands: [{ atMs: 1000, do: 'partition', groups: [['leader'], ['rest']] }],
};

export function getBullyScenario(id: string): Scenario {
  const preset = bullyScenarios.find((one) => one.id === id);
  if (preset === undefined) throw new Error(`Bully has no scenario ${id}`);
  return preset.scenario as unknown as Scenario;
}

/** Finds the moment of `RAFT_PARTITION` at which there have been two leaders for `events` events. */
export function findStaleLeaderMoment(events = 12): Promise<RunMomentWithShareLink> {
  let seen = 0;
  return findFirstMatchingMoment(
    RAFT_PARTITION,
    ({ world }) => getSelfDeclaredLeaders(world).length === 2 && ++seen > events,
  );
}

/** Opens a share link, or the default run. */
export async function openRun(page: Page, fragment = ''): Promise<ConclavePage> {
  const conclave = new ConclavePage(page);
  await conclave.open(fragment);
  return conclave;
}

/** Opens a paused Raft run with five nodes. Its first leader is n3. */
export async function openRaftRun(
  page: Page,
  state: TestClusterStateName,
  extras: Partial<Scenario> = {},
): Promise<ConclavePage> {
  return openRun(page, (await findMomentInClusterState(state, 'raft', 5, extras)).fragment);
}
