/**
 * Parameter definitions for ZooKeeper FLE and their conversion for the handlers. Sources refer to
 * ZooKeeper 3.9.3 and later. `finalizeWaitMs` and `resendMs` control the election, and the others
 * control leader activation.
 */
import type { Json, ParamSpec } from '../../../engine/protocol';
import type { FleParams } from './types';

/** Four hours, the longest duration a scenario may specify. */
const MAX_DURATION_MS = 14_400_000;

/**
 * Upper limit for the exponential backoff between notifications. Source: maxNotificationInterval.
 */
export const MAX_VOTE_RESEND_INTERVAL_US = 60_000_000;

function createDurationParam(name: string, ms: number, source: string): ParamSpec {
  return {
    name,
    unit: 'ms',
    shape: 'number',
    default: ms,
    min: 0.001,
    max: MAX_DURATION_MS,
    live: true,
    perNode: true,
    source: `ZooKeeper 3.9.3, ${source}`,
    help: `param.${name}`,
  };
}

export const fleParamSpecs: readonly ParamSpec[] = [
  createDurationParam('finalizeWaitMs', 200, 'FastLeaderElection.java, finalizeWait'),
  {
    ...createDurationParam(
      'resendMs',
      200,
      'FastLeaderElection.java, minNotificationInterval; doubled up to 60 s',
    ),
    advanced: true,
  },
  {
    ...createDurationParam('connectMs', 100, 'zookeeper.leaderConnectDelayDuringRetryMs'),
    advanced: true,
  },
  createDurationParam(
    'pingEveryMs',
    100,
    'Leader.java: half of tickTime; a tick here is 200 ms, one tenth of the value in zoo_sample.cfg',
  ),
  {
    ...createDurationParam(
      'initLimitMs',
      2000,
      'zoo_sample.cfg: initLimit, 10 ticks for each phase of leader activation (Leader.java)',
    ),
    advanced: true,
  },
  createDurationParam('syncLimitMs', 1000, 'zoo_sample.cfg: syncLimit, 5 ticks'),
];

/** Converts validated parameters from milliseconds to the microseconds that handlers use. */
export function resolveFleParams(given: { readonly [name: string]: Json }): FleParams {
  const number = (name: string): number =>
    Number(given[name] ?? fleParamSpecs.find((one) => one.name === name)?.default);
  const us = (name: string): number => Math.round(number(name) * 1000);
  return {
    finalizeWaitUs: us('finalizeWaitMs'),
    resendUs: us('resendMs'),
    connectUs: us('connectMs'),
    pingEveryUs: us('pingEveryMs'),
    initLimitUs: us('initLimitMs'),
    syncLimitUs: us('syncLimitMs'),
  };
}
