/** Infers how to draw a program's messages, roles and variables. */
import type { AnyMessage, Json, MessageStyle, Presentation } from '../engine/protocol';
import type { PresentationOptions } from '../sdk/types';
import type { ProgramNodeState } from './programHandlers';
import type { ProgramManifest } from './checkDeclarations';
import type { ProgramProfile } from './profileProgram';

const NEGATIVE = /refus|reject|den(y|ied)|declin|nack|^no$/i;
const POSITIVE = /grant|accept|success|agree|approv|^(ok|yes|vote)$/i;
const MAX_LABEL_LENGTH = 4;
const STANDARD_ROLES: readonly string[] = ['leader', 'candidate', 'waiting', 'follower'];

/**
 * Returns whether a message says yes or no, judging by a boolean field or else by its type. `isNamed` is true if the
 * field's name, such as `granted`, shows that it is an answer.
 */
export function readAnswer({
  type,
  ...fields
}: AnyMessage): { isYes: boolean; isNamed: boolean } | null {
  const flags = Object.keys(fields).filter((name) => typeof fields[name] === 'boolean');
  const named = flags.find((name) => POSITIVE.test(name) || NEGATIVE.test(name));
  const flag = named ?? flags[0];
  if (flag !== undefined)
    return { isYes: fields[flag] !== NEGATIVE.test(flag), isNamed: named !== undefined };
  if (NEGATIVE.test(type)) return { isYes: false, isNamed: false };
  return /grant|accepted/i.test(type) ? { isYes: true, isNamed: false } : null;
}

/** Picks the field to draw on a message: the term, or else the first value that fits. */
function findLabel({ type: _, ...fields }: AnyMessage): number | string | undefined {
  return [fields['term'], ...Object.values(fields)].find(
    (value): value is number | string =>
      (typeof value === 'number' || typeof value === 'string') &&
      /^[\w.-]+$/.test(String(value)) &&
      String(value).length <= MAX_LABEL_LENGTH,
  );
}

function styleMessage(message: AnyMessage, isHeartbeat: boolean): Partial<MessageStyle> {
  if (isHeartbeat) return {};
  const answer = readAnswer(message);
  // Captions and logs show the label but not the shape, so an answer's label says which it is.
  const carries = answer?.isNamed === true ? (answer.isYes ? 'yes' : 'no') : findLabel(message);
  return {
    ...(answer?.isYes === true && { shape: 'grant', color: 'yes' }),
    ...(answer?.isYes === false && { shape: 'refusal', color: 'no' }),
    ...(carries !== undefined && { carries }),
  };
}

function listVariables({
  json,
  stable: { saved },
}: ProgramNodeState): ReturnType<Presentation['variables']> {
  const variables = Object.entries(JSON.parse(json) as Record<string, Json>);
  return [
    ...variables.map(([name, value]) => ({ name, value, durable: false })),
    ...(saved === ''
      ? []
      : [{ name: 'saved value', value: JSON.parse(saved) as Json, durable: true }]),
  ];
}

export function createProgramPresentation(
  source: string,
  { messageTypes, heartbeats, isRing }: ProgramManifest,
  { periods, roles }: ProgramProfile,
): PresentationOptions<ProgramNodeState> {
  // The trial run may not reach every role, so also look for assignments in the source.
  const written = [...source.matchAll(/\brole ?[:=] ?['"`]([a-z][\w -]{0,39})['"`]/gi)];
  const names = [...written.map(([, role = '']) => role.toLowerCase()), ...roles.keys()];
  return {
    roles: Object.fromEntries(
      names.map((role) => [
        role,
        { isOptional: true, ...(roles.get(role) === true && { glyph: 'crown' }) },
      ]),
    ),
    messages: Object.fromEntries(
      messageTypes.map((type) => [
        type,
        (message: AnyMessage) => styleMessage(message, heartbeats.includes(type)),
      ]),
    ),
    grants: messageTypes.filter(
      (type) => !heartbeats.includes(type) && readAnswer({ type })?.isYes === true,
    ),
    variables: listVariables,
    treeParent: ({ parent }) => parent ?? null,
    // The standard roles have their own icons. Any other role is shown by its name.
    decorations: (state) => {
      const { role = 'follower' } = state as Partial<ProgramNodeState>;
      return STANDARD_ROLES.includes(role)
        ? []
        : [{ kind: 'count', word: names.includes(role) ? `role.${role}` : role }];
    },
    periods: () => periods,
    layout: isRing ? 'ring' : 'circle',
    // `node.next` does not skip crashed nodes.
    ...(isRing && {
      ring: {
        next: (_, { candidates }, node) =>
          candidates[(candidates.indexOf(node) + 1) % candidates.length] ?? null,
      },
    }),
  };
}
