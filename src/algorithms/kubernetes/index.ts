/**
 * Kubernetes leader election as implemented in client-go: one Lease object updated by
 * compare-and-swap, and candidates that rely only on their own clocks. Start reading at the
 * protocol layers, then the candidate's handlers. README.md lists the guarantees and limits.
 */
import type { Algorithm } from '../../engine/protocol';
import { findLeaseHolder } from './protocol/findLeaseHolder';
import { presentation } from './presentation/visuals';
import { KUBERNETES_ELECTION_MESSAGES } from './protocol/messages';
import {
  getKubernetesParamWarnings,
  createApiServerNodes,
  kubernetesParamSpecs,
  resolveKubernetesParams,
} from './protocol/params';
import { kubernetesCandidateLayer, kubernetesApiServerLayer } from './protocol/handlerTables';
import { buildRuleConditionEvaluators } from '../../sdk/ruleTable';
import { kubernetesPseudocodeRules, kubernetesRuleTable } from './presentation/rules';

export const algorithm: Algorithm = {
  id: 'kubernetes',
  version: 4,
  idea: 'The leader keeps renewing a Lease object, and another candidate takes over if the renewals stop. Based on Kubernetes 1.27 and later.',
  leadershipRule: 'granted',
  variantNames: [],
  params: kubernetesParamSpecs,
  kinds: {
    candidate: { parts: { kubernetes: kubernetesCandidateLayer }, order: ['kubernetes'] },
    replica: { parts: { store: kubernetesApiServerLayer }, order: ['store'] },
  },
  candidates: 'candidate',
  otherNodes: createApiServerNodes,
  resolveParams: resolveKubernetesParams,
  getParamWarnings: getKubernetesParamWarnings,
  authority: findLeaseHolder,
  electionMessages: KUBERNETES_ELECTION_MESSAGES,
  rules: kubernetesPseudocodeRules,
  presentation,
  guards: buildRuleConditionEvaluators(kubernetesRuleTable),
};
