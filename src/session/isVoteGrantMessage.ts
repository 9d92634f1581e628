/**
 * Detects messages that grant a vote or a promise, which are those that the algorithm's
 * presentation draws with the `grant` shape.
 */
import type { AnyMessage } from '../engine/protocol';
import type { RunView } from './types';

interface GrantInfo {
  /** True if a message of this type can grant a vote or a promise. */
  readonly maybe: boolean;
  /**
   * True if a test message of this type grants a vote when its fields are all true or all false.
   */
  readonly grants: boolean;
}

const grantInfoCache = new WeakMap<object, Map<string, GrantInfo>>();

const NEVER_GRANTS: GrantInfo = { maybe: false, grants: false };

function getGrantInfo(
  { algorithm: { presentation, workload } }: Pick<RunView, 'algorithm'>,
  type: string,
): GrantInfo {
  // A bank's acceptance of a charge is drawn like a grant, but is not part of an election.
  if (workload?.messages.includes(type) === true) return NEVER_GRANTS;
  let types = grantInfoCache.get(presentation.messages);
  if (types === undefined) grantInfoCache.set(presentation.messages, (types = new Map()));
  let info = types.get(type);
  if (info === undefined)
    types.set(type, (info = probeMessageStyle(presentation.messages[type], type)));
  return info;
}

/**
 * Calls the style function with fake messages to learn whether it reads any fields and whether it
 * can return a grant.
 */
function probeMessageStyle(
  getStyle: ((message: AnyMessage) => { shape: string }) | undefined,
  type: string,
): GrantInfo {
  if (getStyle === undefined) return NEVER_GRANTS;
  let grants = false;
  let dependsOnFields = false;
  for (const value of [true, false]) {
    const probe = new Proxy({ type } as AnyMessage, {
      get: (_, name) => {
        if (name === 'type') return type;
        dependsOnFields = true;
        return value;
      },
    });
    try {
      grants ||= getStyle(probe).shape === 'grant';
    } catch {
      // The style function needs non-boolean fields, so only real messages can be classified.
      dependsOnFields = true;
    }
  }
  return { maybe: dependsOnFields || grants, grants };
}

/** True if the send with this index grants a vote or a promise. */
export function isVoteGrantMessage(
  run: Pick<RunView, 'algorithm' | 'trace' | 'message'>,
  sent: number,
): boolean {
  const { type } = run.trace.sent(sent);
  return (
    getGrantInfo(run, type).maybe &&
    run.algorithm.presentation.messages[type]?.(run.message(sent)).shape === 'grant'
  );
}

/** True if the algorithm has any message that can grant a vote or a promise. */
export function hasVoteGrantMessages(run: Pick<RunView, 'algorithm'>): boolean {
  return Object.keys(run.algorithm.presentation.messages).some(
    (type) => getGrantInfo(run, type).grants,
  );
}
