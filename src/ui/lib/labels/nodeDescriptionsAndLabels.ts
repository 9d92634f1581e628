/**
 * Text for the cluster view: node descriptions for screen readers, and the algorithm's labels.
 * Lookups are cached, because they happen on every frame.
 */
import type { TFunction } from 'i18next';
import type { Algorithm } from '../../../engine/protocol';
import type { NodeDrawingData, StageViewOptions } from '../../../drawing/types';
import { getAlgorithmI18nNamespace } from '../../../i18n/initTranslations';

type Values = { readonly [name: string]: string | number };

/** Returns a lookup function for an algorithm's texts. Texts without values are cached. */
export function createAlgorithmTranslator(
  t: TFunction,
  algorithm: () => Algorithm,
): StageViewOptions['words'] {
  const cache = new Map<string, string>();
  return (key: string, values?: Values) => {
    const ns = getAlgorithmI18nNamespace(algorithm());
    if (values !== undefined) return t(key, { ns, ...values });
    const id = `${ns} ${key}`;
    let words = cache.get(id);
    if (words === undefined) {
      words = t(key, { ns });
      cache.set(id, words);
    }
    return words;
  };
}

/**
 * The data needed to describe a node. It can come from the simulation state or from the node's
 * drawing data.
 */
export type NodeSummary = Pick<
  NodeDrawingData,
  | 'id'
  | 'up'
  | 'candidate'
  | 'wiped'
  | 'seated'
  | 'glyph'
  | 'belief'
  | 'roleWord'
  | 'heldTimer'
  | 'clock'
  | 'paused'
  | 'writing'
  | 'diskStuck'
> & {
  /**
   * The node's badge, such as its term: formatted text, or a label key and a value. Null if the
   * node has no badge.
   */
  readonly badge: string | { readonly word: string; readonly value: string | number } | null;
  /**
   * Votes received and needed during an election. `word` names what is counted if it is not votes.
   */
  readonly votes: { readonly have: number; readonly need: number; readonly word: string } | null;
};

export function nodeMarkToSummary(node: NodeDrawingData): NodeSummary {
  const { ring } = node;
  const votes =
    ring?.kind === 'voters' ? { have: ring.have, need: ring.need, word: ring.word } : null;
  return { ...node, votes };
}

/**
 * Describes in one line a node's role and who it believes is the leader. A crashed node is only
 * described as crashed.
 */
export function describeNode(
  t: TFunction,
  words: StageViewOptions['words'],
  node: NodeSummary,
): string {
  if (!node.up) return t(node.wiped ? 'stage.node.wiped' : 'stage.node.down', { node: node.id });
  const belief =
    node.seated && node.candidate
      ? t('stage.node.seated')
      : node.belief === null
        ? t('stage.node.believesNone')
        : node.belief === node.id
          ? t('stage.node.believesSelf')
          : t('stage.node.believes', { leader: node.belief });
  const badge =
    typeof node.badge === 'object' && node.badge !== null
      ? `${words(node.badge.word)} ${node.badge.value}`
      : (node.badge ?? '');
  return t('stage.node', {
    node: node.id,
    // Between a restart and its first step a node has no role yet.
    role: node.roleWord === '' ? t('stage.node.starting') : words(node.roleWord),
    badge: badge === '' ? '' : t('stage.node.badge', { badge }),
    // A service's servers and a workload's actors take no part in the election.
    belief: node.glyph !== 'keeps' && (node.candidate || node.belief !== null) ? `, ${belief}` : '',
    state: [
      node.votes === null ? '' : describeVotes(t, words, node.votes),
      node.writing ? t('stage.node.writing') : '',
      node.diskStuck ? t('stage.node.diskStuck') : '',
      node.heldTimer ? t('stage.node.held') : '',
      node.clock === null ? '' : t(`stage.node.${node.clock}`),
      node.paused ? t('stage.node.paused') : '',
    ].join(''),
  });
}

function describeVotes(
  t: TFunction,
  words: StageViewOptions['words'],
  { have, need, word }: NonNullable<NodeSummary['votes']>,
): string {
  const what = word === '' ? t('stage.node.ballots') : words(word);
  return t('stage.node.votes', { have, need, what });
}
