/**
 * Detects messages that grant a vote or a promise, which are those that the algorithm's
 * presentation draws with the `grant` shape.
 */
import type { AnyMessage } from '../engine/protocol';
import type { RunView } from './types';

interface Looks {
  /** True if messages of this type are always grants, or may be depending on their fields. */
  readonly maybe: boolean;
  /** True if a probe message with all fields true, or all false, is a grant. */
  readonly grants: boolean;
}

const known = new WeakMap<object, Map<string, Looks>>();

const NEVER: Looks = { maybe: false, grants: false };

function looksOf(
  { algorithm: { face, workload } }: Pick<RunView, 'algorithm'>,
  type: string,
): Looks {
  // A bank's acceptance of a charge is drawn like a grant, but is not part of an election.
  if (workload?.messages.includes(type) === true) return NEVER;
  let types = known.get(face.messages);
  if (types === undefined) known.set(face.messages, (types = new Map()));
  let looks = types.get(type);
  if (looks === undefined) types.set(type, (looks = asked(face.messages[type], type)));
  return looks;
}

/**
 * Calls the style function with fake messages to learn whether it reads any fields and whether it
 * can return a grant.
 */
function asked(
  look: ((message: AnyMessage) => { shape: string }) | undefined,
  type: string,
): Looks {
  if (look === undefined) return NEVER;
  let grants = false;
  let byFields = false;
  for (const value of [true, false]) {
    const made = new Proxy({ type } as AnyMessage, {
      get: (_, name) => {
        if (name === 'type') return type;
        byFields = true;
        return value;
      },
    });
    try {
      grants ||= look(made).shape === 'grant';
    } catch {
      // The style function needs non-boolean fields, so only real messages can be classified.
      byFields = true;
    }
  }
  return { maybe: byFields || grants, grants };
}

/** True if the send with this index grants a vote or a promise. */
export function isGrant(
  run: Pick<RunView, 'algorithm' | 'trace' | 'message'>,
  sent: number,
): boolean {
  const { type } = run.trace.sent(sent);
  return (
    looksOf(run, type).maybe &&
    run.algorithm.face.messages[type]?.(run.message(sent)).shape === 'grant'
  );
}

/** True if the algorithm has any message that can grant a vote or a promise. */
export function canGrant(run: Pick<RunView, 'algorithm'>): boolean {
  return Object.keys(run.algorithm.face.messages).some((type) => looksOf(run, type).grants);
}
