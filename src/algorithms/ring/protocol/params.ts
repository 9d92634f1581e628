/**
 * The parameters that a scenario can set for the ring elections, and their conversion to the values
 * that handlers read.
 */
import type { Json, ParamSpec } from '../../../engine/protocol';
import type { RingParams } from './types';

/** Four hours, the longest duration that a scenario may specify. */
const MAX_DURATION_MS = 14_400_000;
const CONCLAVE_SOURCE = 'Conclave’s default. The algorithms do not specify a failure detector';

function createDurationParam(
  name: string,
  ms: number | null,
  source: string,
  typical?: number,
): ParamSpec {
  return {
    name,
    unit: 'ms',
    shape: typical === undefined ? 'number' : 'numberOrNull',
    default: ms,
    min: 0.001,
    max: MAX_DURATION_MS,
    live: typical === undefined,
    perNode: typical === undefined,
    source,
    help: `param.${name}`,
    ...(typical !== undefined && { typical }),
  };
}

/** The default time that a node waits for its successor's ACK. */
const ACK_WAIT_MS = 50;
/** The default time after which an initiator retries its election. */
const RESTART_MS = 2000;

/**
 * Defines the parameters for skipping crashed nodes and retrying elections. Only the circulating
 * list variant enables them by default.
 */
function createRecoveryParams(isOnByDefault: boolean): readonly ParamSpec[] {
  return [
    {
      ...createDurationParam(
        'ackWaitMs',
        isOnByDefault ? ACK_WAIT_MS : null,
        'Tanenbaum and van Steen: a node that does not acknowledge a message is skipped. Use twice the maximum delay plus a margin',
        ACK_WAIT_MS,
      ),
      advanced: true,
    },
    {
      ...createDurationParam(
        'restartMs',
        isOnByDefault ? RESTART_MS : null,
        'At least n × delay, plus one ACK timeout per crashed node. Two seconds is ample for 25 nodes with 15 ms delays',
        RESTART_MS,
      ),
      advanced: true,
    },
  ];
}

/**
 * Returns the parameters of a variant. The list variant skips crashed nodes by default, and
 * Chang-Roberts does so optionally. Hirschberg-Sinclair and Peterson need an intact ring: skipping
 * a slow node would deliver a message to two nodes, and each would keep generating new messages
 * forever.
 */
export function createRingParamSpecs(
  skipsCrashedNodes: 'always' | 'can' | 'never',
): readonly ParamSpec[] {
  return [
    {
      name: 'winner',
      unit: 'choice',
      shape: 'choice',
      choices: ['max', 'min'],
      default: 'max',
      source:
        'Chang and Roberts 1979 elect the highest ID. The TLA+ specification by S. Merz elects the lowest',
      help: 'param.winner',
    },
    {
      name: 'initiators',
      unit: 'choice',
      shape: 'choiceOrNodes',
      choices: ['all', 'detector'],
      default: 'all',
      source: 'Chang and Roberts 1979: any number of nodes may initiate an election',
      help: 'param.initiators',
    },
    {
      name: 'placement',
      unit: 'choice',
      shape: 'choice',
      choices: ['given', 'random'],
      default: 'given',
      source: 'Chang and Roberts 1979: the average case is taken over all arrangements of the IDs',
      help: 'param.placement',
    },
    ...(skipsCrashedNodes === 'never' ? [] : createRecoveryParams(skipsCrashedNodes === 'always')),
    { ...createDurationParam('pingEveryMs', 1000, CONCLAVE_SOURCE), advanced: true },
    { ...createDurationParam('pingWaitMs', 50, CONCLAVE_SOURCE), advanced: true },
  ];
}

/** Converts validated parameters from milliseconds to microseconds and fills in defaults. */
export function resolveRingParams(values: { readonly [name: string]: Json }): RingParams {
  const toMicros = (name: string, defaultMs: number): number =>
    Math.round(Number(values[name] ?? defaultMs) * 1000);
  const toMicrosOrNull = (name: string): number | null => {
    const ms = values[name];
    return typeof ms === 'number' ? Math.round(ms * 1000) : null;
  };
  const { initiators } = values;
  return {
    variant: (values['variant'] ?? 'chang-roberts') as RingParams['variant'],
    winner: values['winner'] === 'min' ? 'min' : 'max',
    initiators: Array.isArray(initiators)
      ? (initiators as readonly string[])
      : initiators === 'detector'
        ? 'detector'
        : 'all',
    ackWaitUs: toMicrosOrNull('ackWaitMs'),
    restartUs: toMicrosOrNull('restartMs'),
    pingEveryUs: toMicros('pingEveryMs', 1000),
    pingWaitUs: toMicros('pingWaitMs', 50),
  };
}
