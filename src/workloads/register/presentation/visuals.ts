/**
 * The register's presentation: users are drawn at the side, and each server shows its value.
 * Contains only data and pure functions.
 */
import type { AnyMessage, Face, Json, MessageFace, Ornament } from '../../../engine/protocol';
import { at } from '../../../lib/list';
import type { Over, WorkloadFace } from '../../types';
import { ruleTexts, sentences } from './rules';
import { en } from './texts';
import type { RegisterParams, ServerState, UserState } from '../protocol/types';

function looks(
  type: string,
  initial: string,
  shape: MessageFace['shape'],
  colour: MessageFace['colour'],
): (message: AnyMessage) => MessageFace {
  return ({ value }) => ({
    word: `register.word.${type}`,
    initial,
    shape,
    colour,
    ...(typeof value === 'number' && { carries: value }),
  });
}

const messages: Face['messages'] = {
  Write: looks('Write', 'W', 'request', 'ask'),
  Read: looks('Read', 'R', 'request', 'ask'),
  WriteReply: looks('WriteReply', 'WR', 'grant', 'yes'),
  ReadReply: looks('ReadReply', 'RR', 'answer', 'yes'),
  Redirect: looks('Redirect', 'RED', 'refusal', 'no'),
  Follow: looks('Follow', 'F', 'routine', 'quiet'),
  FollowReply: looks('FollowReply', 'FR', 'routine', 'quiet'),
  Copy: looks('Copy', 'CP', 'routine', 'lead'),
  CopyReply: looks('CopyReply', 'CR', 'routine', 'quiet'),
};

/**
 * Only redirects stand out, because this workload is about failed requests and stale reads. Other
 * messages are routine.
 */
const TOLD: readonly string[] = ['Redirect'];

function one(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `register.var.${name}` };
}

export const face: WorkloadFace = {
  roles: { opUser: { glyph: 'plain', word: 'register.role.opUser' } },
  kinds: {
    user: {
      glyph: 'person',
      word: 'register.kind.user',
      place: 'callers',
      badge: () => null,
      variables: (state) => {
        const { stable, open, failed, vainUs } = state as UserState;
        return [
          one('made', stable.made, true),
          one('op', stable.op, true),
          one('open', open === null ? null : `${open.kind} ${open.op}`),
          one('failed', failed),
          one('vain', `${vainUs / 1000} ms`),
        ];
      },
    },
  },
  messages,
  routine: ({ type }) => !TOLD.includes(type),
  waits: {
    follow: { word: 'register.wait.follow', arc: false },
    work: { word: 'register.wait.work', arc: false },
    opDue: { word: 'register.wait.opDue', arc: false },
    opWait: { word: 'register.wait.opWait', arc: false },
  },
  sentences,
  onCandidate: (app, { params }) => {
    const { stable, queue } = app as ServerState;
    // When requests take time to process, show the queue instead of the value.
    if ((params as Over<RegisterParams>).workload.workUs > 0) {
      const { length: value } = queue;
      if (value === 0) return [{ kind: 'count', word: 'register.count.idle' }];
      const users = [...new Set(queue.map(({ user }) => user))];
      return [
        { kind: 'count', word: 'register.count.queue', value, alarm: value > 1 },
        ...users.map((to): Ornament => ({ kind: 'tie', to, label: 'register.mark.waits' })),
      ];
    }
    return [{ kind: 'count', word: 'register.count.value', value: stable.value }];
  },
  ornaments: (state) => {
    const { failed, seen } = state as UserState;
    const worn: Ornament[] = [];
    const last = at(seen, seen.length - 1);
    if (last !== undefined && last.to !== null) {
      const word = last.kind === 'read' ? 'register.count.read' : 'register.count.wrote';
      worn.push({ kind: 'count', word, value: last.value });
    }
    if (failed > 0) {
      worn.push({ kind: 'count', word: 'register.count.failed', value: failed, alarm: true });
    }
    return worn;
  },
  underLeader: (app, _world, leader) => {
    const { queue } = app as ServerState;
    return queue.length > 1 ? { key: 'register.under.line', values: { leader } } : null;
  },
  texts: { en: { ...en, ...ruleTexts } },
};
