/** The Overview's first section: the leader, a split brain, and any stale leaders. */
import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { getAlgorithmI18nNamespace } from '../../../i18n/initTranslations';
import { getCaptionTermLabelKey } from '../../../narration/electionRoundLabels';
import { formatNameList } from '../../../narration/phraseFormat';
import { useApp, useSessionTick } from '../../state/context/appContext';
import type { NodeClaimingLeadership } from './leaderStatus';
import { getLeaderStatus } from './leaderStatus';
import { capitalizeNodeName, formatNodeNames } from '../../../lib/nodeNames';

export function OverviewLeader(props: {
  /** Show the section only if several nodes claim leadership. */
  readonly onlyIfDisputed: boolean;
}): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  useSessionTick();
  const { leaders, stale, unconfirmed } = getLeaderStatus(session);
  if (props.onlyIfDisputed && leaders.length + stale.length + unconfirmed.length < 2) return null;
  const attemptKey = getCaptionTermLabelKey(session);
  const formatClaim = (node: string, attempt: number | null): string => {
    if (attemptKey === null || attempt === null) return node;
    const word = t(attemptKey, { ns: getAlgorithmI18nNamespace(session.algorithm) });
    return t('overview.claim', { node, word, attempt });
  };
  // After a label such as "Leader:", a number needs no "node".
  const describe = (claims: readonly NodeClaimingLeadership[], isSentence = false) => ({
    nodes: formatNameList(
      claims.map(({ node, attempt }) =>
        formatClaim(isSentence ? formatNodeNames(node) : node, attempt),
      ),
    ),
    count: claims.length,
  });
  const state = leaders.length === 0 ? 'none' : leaders.length === 1 ? 'one' : 'split';
  const isUndisputed = stale.length + unconfirmed.length === 0;
  const candidates = session.world.candidates.map((id) => session.world.node(id));
  const known = candidates.filter(
    ({ up, belief }) => up && belief.leader === leaders[0]?.node,
  ).length;
  return (
    <div className="overview__leader" data-state={state}>
      {state === 'split' && <TriangleAlert size={22} aria-hidden />}
      <div>
        <h3>{t(`overview.leader.${state}`, describe(leaders, state === 'split'))}</h3>
        {/* This second line is always reserved in the usual states, so that the sections below do not move. */}
        {isUndisputed && state === 'none' && <p>{t('overview.noClaim')}</p>}
        {isUndisputed && state === 'one' && (
          <p>{t('overview.support', { known, count: candidates.length })}</p>
        )}
        {stale.length > 0 && <p>{t('overview.stale', describe(stale))}</p>}
        {unconfirmed.length > 0 && (
          <p>{capitalizeNodeName(t('overview.unconfirmed', describe(unconfirmed, true)))}</p>
        )}
      </div>
    </div>
  );
}
