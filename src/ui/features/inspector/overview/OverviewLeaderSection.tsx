/** The Overview's first section: the cluster's status at the playhead. */
import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeId } from '../../../../engine/protocol';
import { getAlgorithmI18nNamespace } from '../../../../i18n/initTranslations';
import { capitalizeNodeName, formatNodeNames } from '../../../../lib/nodeNames';
import { hasPrimary } from '../../../../measure/clusterStatus';
import { getStatus } from '../../../../measure/measureAtPlayhead';
import { describeStatus } from '../../../../narration/captions/currentCaption';
import { getCaptionTermLabelKey } from '../../../../narration/rounds/electionRoundLabels';
import { listStatusParts } from '../../../lib/labels/formatStatus';
import { usePhraseFormatter } from '../../../lib/translateCaptions';
import { useApp, useSessionTick, useGuide } from '../../../state/context/appContext';

/** Says why the node leads, or why none does. */
function StatusReason(): ReactNode {
  const { session } = useApp();
  const say = usePhraseFormatter(session.algorithm);
  if (useGuide(({ isSilent }) => isSilent)) return null;
  const { phrase, brief = phrase } = describeStatus(session);
  return <div className="overview__reason">{session.playhead.event > 0 && say(brief)}</div>;
}

export function OverviewLeader(props: {
  /** Show the section only if several nodes claim leadership. */
  readonly onlyIfDisputed: boolean;
}): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  useSessionTick();
  const { world, algorithm } = session;
  const { working, conflicting, stale } = getStatus(session);
  const claimants = world.candidates.filter((id) => world.node(id).belief.leader === id);
  if (props.onlyIfDisputed && claimants.length < 2) return null;
  const attemptKey = getCaptionTermLabelKey(session);
  const formatClaim = (id: NodeId, node = id): string => {
    const { attempt } = world.node(id).belief;
    if (attemptKey === null || attempt === null || !claimants.includes(id)) return node;
    const word = t(attemptKey, { ns: getAlgorithmI18nNamespace(algorithm) });
    return t('overview.claim', { node, word, attempt });
  };
  const describeSupport = (): string => {
    const leader = claimants.find((id) => !stale.includes(id));
    if (leader === undefined) return t('overview.noClaim');
    if (hasPrimary(session)) return t('overview.master', { node: formatClaim(leader) });
    const known = world.candidates.filter((id) => world.node(id).belief.leader === leader).length;
    const values = { known, count: world.candidates.length };
    if (working !== null)
      return algorithm.onlyLeaderKnows?.(session.params)
        ? t('overview.untold')
        : t('overview.support', values);
    return capitalizeNodeName(
      t('overview.unconfirmed', { node: formatClaim(leader, formatNodeNames(leader)) }),
    );
  };
  const [title, ...details] = listStatusParts(t, session, formatClaim);
  const state = conflicting.length > 0 ? 'split' : working === null ? 'none' : 'one';
  // There is a second line in the usual states, so that the sections below do not move.
  const lines = details.length > 0 || state === 'split' ? details : [describeSupport()];
  return (
    <div className="overview__leader" data-state={state}>
      {state === 'split' && <TriangleAlert size={22} aria-hidden />}
      <div>
        <h3>{title}</h3>
        {lines.map((line) => (
          <p key={line}>{line}</p>
        ))}
        {!props.onlyIfDisputed && <StatusReason />}
      </div>
    </div>
  );
}
