/**
 * The parameters that a scenario can set for Bully, and their conversion to the values that
 * handlers read.
 */
import type { Json, ParamSpec } from '../../../engine/protocol';
import type { BullyParams, GarciaMolinaParams } from './types';

/** Four hours, the longest duration that a scenario may specify. */
const MAX_DURATION_MS = 14_400_000;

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
    source,
    help: `param.${name}`,
  };
}

export const bullyParamSpecs: readonly ParamSpec[] = [
  createDurationParam(
    'okWaitMs',
    50,
    'Coulouris et al.: T = 2 × maximum delay + processing time. The default allows for 15 ms delays plus a margin',
  ),
  createDurationParam(
    'coordinatorWaitMs',
    150,
    'Coulouris et al.: at least T + message delay + processing time. The default is 3T',
  ),
  createDurationParam(
    'pingEveryMs',
    1000,
    'Conclave’s default. The algorithm does not specify a failure detector',
  ),
  createDurationParam(
    'pingWaitMs',
    50,
    'Coulouris et al.: the same timeout T as for any other reply',
  ),
  {
    name: 'shortcut',
    advanced: true,
    unit: 'flag',
    shape: 'flag',
    default: false,
    source:
      'Coulouris et al.: in the best case, the node with the second-highest ID detects the failure and elects itself immediately',
    help: 'param.shortcut',
  },
  {
    name: 'announceTo',
    advanced: true,
    unit: 'choice',
    shape: 'choice',
    choices: ['lower', 'all'],
    default: 'lower',
    source:
      'Coulouris et al. send COORDINATOR to all processes with lower IDs. Some versions send it to every process',
    help: 'param.announceTo',
  },
  {
    name: 'incumbent',
    advanced: true,
    unit: 'choice',
    shape: 'choice',
    choices: ['election', 'coordinator'],
    default: 'election',
    source:
      'Coulouris et al.: any process that receives ELECTION starts an election. Replying with COORDINATOR is a common optimization',
    help: 'param.incumbent',
  },
];

/** Converts validated parameters from milliseconds to microseconds and fills in defaults. */
export function resolveBullyParams(values: { readonly [name: string]: Json }): BullyParams {
  const toMicros = (name: string, defaultMs: number): number =>
    Math.round(Number(values[name] ?? defaultMs) * 1000);
  return {
    okWaitUs: toMicros('okWaitMs', 50),
    coordinatorWaitUs: toMicros('coordinatorWaitMs', 150),
    pingEveryUs: toMicros('pingEveryMs', 1000),
    pingWaitUs: toMicros('pingWaitMs', 50),
    shortcut: values['shortcut'] === true,
    announceTo: values['announceTo'] === 'all' ? 'all' : 'lower',
    incumbent: values['incumbent'] === 'coordinator' ? 'coordinator' : 'election',
    ...(values['timing'] === 'textbook' && { waitsToStart: true }),
  };
}

/** Parameters of the Garcia-Molina variant, which has timing settings only. */
export const garciaMolinaParamSpecs: readonly ParamSpec[] = [
  createDurationParam(
    'okWaitMs',
    50,
    'Garcia-Molina: T = 2 × maximum delay + processing time. The default allows for 15 ms delays plus a margin',
  ),
  createDurationParam(
    'coordinatorWaitMs',
    150,
    'Not specified in the paper. The default is three call timeouts',
  ),
  createDurationParam('pingEveryMs', 1000, 'Not specified in the paper. Conclave uses one second'),
  createDurationParam('pingWaitMs', 50, 'Garcia-Molina: the same timeout T as for any other call'),
];

export function resolveGarciaMolinaParams(values: {
  readonly [name: string]: Json;
}): GarciaMolinaParams {
  const { okWaitUs, coordinatorWaitUs, pingEveryUs, pingWaitUs, waitsToStart } =
    resolveBullyParams(values);
  return {
    variant: 'garcia-molina',
    okWaitUs,
    coordinatorWaitUs,
    pingEveryUs,
    pingWaitUs,
    ...(waitsToStart && { waitsToStart }),
  };
}
