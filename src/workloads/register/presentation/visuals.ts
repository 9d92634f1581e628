/**
 * The register's presentation: users are drawn at the side, and each server shows its value.
 * Contains only data and pure functions.
 */
import type {
  AnyMessage,
  Presentation,
  Json,
  MessageStyle,
  NodeDecoration,
  WithWorkloadParams,
  WorkloadPresentation,
} from '../../../engine/protocol';
import { getListItem } from '../../../lib/persistentList';
import { ruleTexts, sentences } from './rules';
import { registerEnglishTexts } from './texts';
import type { RegisterParams, RegisterServerState, RegisterUserState } from '../protocol/types';

function createStyle(
  type: string,
  initial: string,
  shape: MessageStyle['shape'],
  color: MessageStyle['color'],
): (message: AnyMessage) => MessageStyle {
  return ({ value }) => ({
    word: `register.word.${type}`,
    initial,
    shape,
    color,
    ...(typeof value === 'number' && { carries: value }),
  });
}

const messages: Presentation['messages'] = {
  Write: createStyle('Write', 'W', 'request', 'ask'),
  Read: createStyle('Read', 'R', 'request', 'ask'),
  WriteReply: createStyle('WriteReply', 'WR', 'grant', 'yes'),
  ReadReply: createStyle('ReadReply', 'RR', 'answer', 'yes'),
  Redirect: createStyle('Redirect', 'RED', 'refusal', 'no'),
  Follow: createStyle('Follow', 'F', 'routine', 'quiet'),
  FollowReply: createStyle('FollowReply', 'FR', 'routine', 'quiet'),
  Copy: createStyle('Copy', 'CP', 'routine', 'lead'),
  CopyReply: createStyle('CopyReply', 'CR', 'routine', 'quiet'),
};

/**
 * Message types that the UI emphasizes. The rest are background traffic, because this workload is
 * about failed requests and stale reads.
 */
const NOTABLE_MESSAGES: readonly string[] = ['Redirect'];

function createVariable(name: string, value: Json, durable = false) {
  return { name, value, durable, help: `register.var.${name}` };
}

export const presentation: WorkloadPresentation = {
  roles: { opUser: { glyph: 'plain', word: 'register.role.opUser' } },
  kinds: {
    user: {
      glyph: 'person',
      word: 'register.kind.user',
      place: 'callers',
      badge: () => null,
      variables: (state) => {
        const { stable, open, failed, vainUs } = state as RegisterUserState;
        return [
          createVariable('made', stable.made, true),
          createVariable('op', stable.op, true),
          createVariable('open', open === null ? null : `${open.kind} ${open.op}`),
          createVariable('failed', failed),
          createVariable('vain', `${vainUs / 1000} ms`),
        ];
      },
    },
  },
  messages,
  routine: ({ type }) => !NOTABLE_MESSAGES.includes(type),
  waits: {
    follow: { word: 'register.wait.follow', arc: false },
    work: { word: 'register.wait.work', arc: false },
    opDue: { word: 'register.wait.opDue', arc: false },
    opWait: { word: 'register.wait.opWait', arc: false },
  },
  sentences,
  onCandidate: (app, { params }) => {
    const { stable, queue } = app as RegisterServerState;
    // When requests take time to process, show the queue instead of the value.
    if ((params as WithWorkloadParams<RegisterParams>).workload.workUs > 0) {
      const { length: value } = queue;
      if (value === 0) return [{ kind: 'count', word: 'register.count.idle' }];
      const users = [...new Set(queue.map(({ user }) => user))];
      return [
        { kind: 'count', word: 'register.count.queue', value, alarm: value > 1 },
        ...users.map((to): NodeDecoration => ({ kind: 'tie', to, label: 'register.mark.waits' })),
      ];
    }
    return [{ kind: 'count', word: 'register.count.value', value: stable.value }];
  },
  decorations: (state) => {
    const { failed, seen } = state as RegisterUserState;
    const decorations: NodeDecoration[] = [];
    const last = getListItem(seen, seen.length - 1);
    if (last !== undefined && last.to !== null) {
      const word = last.kind === 'read' ? 'register.count.read' : 'register.count.wrote';
      decorations.push({ kind: 'count', word, value: last.value });
    }
    if (failed > 0) {
      decorations.push({
        kind: 'count',
        word: 'register.count.failed',
        value: failed,
        alarm: true,
      });
    }
    return decorations;
  },
  underLeader: (app, _world, leader) => {
    const { queue } = app as RegisterServerState;
    return queue.length > 1 ? { key: 'register.under.line', values: { leader } } : null;
  },
  texts: { en: { ...registerEnglishTexts, ...ruleTexts } },
};
