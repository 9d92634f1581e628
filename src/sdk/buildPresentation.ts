/** Builds an algorithm's presentation from its declarations, and supplies the defaults. */
/* oxlint-disable conclave/no-restricted-syntax -- key order affects only what is displayed, never a run */
import type {
  DeviationFromSource,
  Json,
  LayerState,
  Presentation,
  Texts,
} from '../engine/protocol';
import { mapValues } from '../lib/collections/mapValues';
import { getNodeTerm } from './inferStatus';
import { getElectionLayer, listEmbeddedProtocols, listOwnLayers } from './nodeKinds';
import { createParamSpecs, createParamTexts, inferPeriods } from './params';
import {
  buildActions,
  buildCaptionFunctions,
  buildCaptionTexts,
  buildImportances,
  buildUnlisted,
} from './ruleTable';
import { buildStyles } from './styles';
import type { Badge, StyleOptions, Variables } from './styles';
import type { LayeredDefinition } from './types';

/** The roles that a layer without `manualStatus` can have without declaring them. */
const ROLES: NonNullable<StyleOptions['roles']> = {
  leader: { glyph: 'crown' },
  candidate: { glyph: 'hand', isOptional: true },
  waiting: { glyph: 'waiting', isOptional: true },
  follower: {},
};

const ASSUMPTIONS = [
  'Nodes may crash, but never misbehave. Every node knows the IDs of all the others.',
];

const GRAPH_ASSUMPTIONS = ['The network is connected, and a node can send only to its neighbors.'];

function listStateVariables({ stable, ...volatile }: LayerState): Variables {
  const list = (variables: object, durable: boolean) =>
    Object.entries(variables).map(([name, value]) => ({ name, value: value as Json, durable }));
  return [...list(stable, true), ...list(volatile, false)];
}

function getTermBadge(state: LayerState): Badge {
  const term = getNodeTerm(state);
  return term === undefined ? null : { word: 'badge.term', value: term };
}

function numberTexts(prefix: string, sentences: readonly string[]): Texts {
  return Object.fromEntries(sentences.map((text, index) => [`${prefix}.${index + 1}`, text]));
}

function buildAbout({ about, topology }: LayeredDefinition) {
  const {
    assumptions = topology && 'default' in topology ? GRAPH_ASSUMPTIONS : ASSUMPTIONS,
    differences = [],
  } = about ?? {};
  const assumes = numberTexts('about.assumes', assumptions);
  const differs = numberTexts(
    'about.differs',
    differences.map((one) => (typeof one === 'string' ? one : one.text)),
  );
  const deviations = differences.flatMap((one, index): readonly DeviationFromSource[] => {
    if (typeof one === 'string') return [];
    const { text: _, ...deviation } = one;
    return [{ key: `about.differs.${index + 1}`, ...deviation }];
  });
  return {
    about: { assumes: Object.keys(assumes), differs: Object.keys(differs) },
    ...(deviations.length > 0 && { deviations }),
    texts: { ...assumes, ...differs },
  };
}

/** The defaults that rely on `leader`, `role` and `term` in the state. */
function inferFromStatus({ nodeKinds, presentation }: LayeredDefinition) {
  const actions = Object.keys(getElectionLayer(nodeKinds).actions ?? {});
  const electedBy: Presentation['electedBy'] = ({ node, world, began }) =>
    !began && world.leaderships.some((one) => one.node === node) ? 'elected.default' : null;
  return {
    roles: mapValues({ ...ROLES, ...presentation?.roles }, (style, role) => ({
      ...ROLES[role],
      ...style,
    })),
    hooks: { electedBy, badge: getTermBadge },
    texts: {
      'badge.term': 'term',
      'elected.default': 'it won the election',
      ...Object.fromEntries(actions.map((name) => [`action.${name}`, name])),
    },
  };
}

export function buildPresentation(definition: LayeredDefinition): Presentation {
  const { nodeKinds, heartbeats = [], params = {}, rules = {}, presentation = {} } = definition;
  const {
    roles: _roles,
    kinds: _kinds,
    messages = {},
    grants = [],
    timers: _timers,
    texts,
    getCaptionValues,
    formatRuleValue: _format,
    routine = ({ type }) => heartbeats.includes(type),
    ...hooks
  } = presentation;
  const election = getElectionLayer(nodeKinds);
  const inferred = election.infersStatus && inferFromStatus(definition);
  const styles = buildStyles(
    { ...presentation, ...(inferred && { roles: inferred.roles }) },
    { layers: listOwnLayers(nodeKinds), failureTimer: election.suspect, heartbeats },
  );
  const { texts: aboutTexts, ...about } = buildAbout(definition);
  const fixedGrants = Object.entries(messages).flatMap(([type, style]) =>
    typeof style !== 'function' && style.shape === 'grant' ? type : [],
  );
  const own: Presentation = {
    roles: styles.roles,
    ...(presentation.kinds && { kinds: styles.kinds }),
    messages: styles.messages,
    grants: [...grants, ...fixedGrants],
    waits: styles.waits,
    routine,
    periods: inferPeriods(createParamSpecs(params)),
    badge: () => null,
    variables: listStateVariables,
    decorations: () => [],
    sentences: buildCaptionFunctions(rules, getCaptionValues),
    layout: 'circle',
    ...about,
    ...inferred?.hooks,
    ...hooks,
    actions: { ...buildActions(rules), ...hooks.actions },
    importances: { ...buildImportances(rules), ...hooks.importances },
    unlisted: { ...buildUnlisted(rules), ...hooks.unlisted },
    texts: {
      en: {
        ...inferred?.texts,
        ...styles.texts,
        ...createParamTexts(params),
        ...buildCaptionTexts(rules),
        ...aboutTexts,
        ...texts,
      },
    },
  };
  return listEmbeddedProtocols(nodeKinds).reduce((host, embedded) => embedded.addTo(host), own);
}
