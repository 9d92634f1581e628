/** The items of the menus that act on the open run: Nodes, Analyze and More faults. */
import { CirclePlay, Hammer, ListOrdered, MousePointer2, Unplug, ZoomIn } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { MAX_NODES } from '../../../scenario/limits';
import { Submenu } from '../../components/Menu';
import { useApp } from '../../state/context/appContext';
import { useComparison } from '../../state/context/currentMode';
import { getQuickAction } from '../../state/player/quickNodeActions';
import { describeNodeCount, getNodeCount } from '../../state/context/nodeCount';
import { openActionMenu } from '../../state/stores/actionMenuStore';
import { isShownInBar } from './isShownInBar';
import { PageActionMenuItem, PageMenuChoices, PageMenuItem } from './pageMenuItems';
import { canBranch } from '../../state/actions/branchActions';

/** The largest cluster in the menu. Scenarios may have more nodes. */
const MAX_MENU_NODES = 25;

export function NodeCountMenuItems(): ReactNode {
  const { t } = useTranslation();
  const { session, controls } = useApp();
  const count = getNodeCount(session);
  // Service and workload nodes also count toward the node limit.
  const max = Math.max(
    Math.min(MAX_MENU_NODES, MAX_NODES - session.world.ids.length + count),
    count,
  );
  return (
    <PageMenuChoices
      label={t('ids.count')}
      choices={Array.from({ length: max }, (_, at) => ({
        id: String(at + 1),
        label: describeNodeCount(t, session, at + 1),
        picture: <span aria-hidden>{at + 1}</span>,
      }))}
      selected={String(count)}
      onSelect={(id) => Number(id) !== count && controls.edit({ nodes: Number(id) })}
    />
  );
}

export function AnalyzeMenuItems(): ReactNode {
  const app = useApp();
  // A comparison has Add cluster instead.
  const isCompared = useComparison() !== null;
  return (
    <>
      {!isCompared && <PageActionMenuItem action="compare" />}
      <PageActionMenuItem action="batch" />
      <PageActionMenuItem action="breakIt" icon={Hammer} />
      <PageActionMenuItem action="stops" />
      <PageActionMenuItem action="solution" icon={ListOrdered} />
      {canBranch(app) && <PageActionMenuItem action="quizMe" />}
    </>
  );
}

/** The faults that mean the same in every cluster. */
function ComparedFaultMenuItems(): ReactNode {
  const { t } = useTranslation();
  const { session, controls } = useApp();
  const paused = session.world.ids.filter((id) => session.world.node(id).paused);
  return (
    <>
      {(['cutOff', 'pause'] as const).map(getQuickAction).map((action) => (
        <PageMenuItem
          key={action.id}
          label={t(`menus.leader.${action.id}`)}
          icon={action.icon}
          disabledReason={action.appliesTo(session, null) ? null : t('faults.noLeader')}
          onAction={() => controls.intervene(action, null)}
        />
      ))}
      {paused.length > 0 && (
        <PageMenuItem
          label={t('menus.resume')}
          icon={CirclePlay}
          onAction={() => controls.act({ do: 'resume', node: paused })}
        />
      )}
      <PageActionMenuItem action="network" />
    </>
  );
}

export function FaultMenuItems(): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const isHeld = session.world.holding.length > 0;
  if (useComparison() !== null) return <ComparedFaultMenuItems />;
  return (
    <>
      {!isShownInBar(t('button.whatIf')) && <PageActionMenuItem action="whatIf" />}
      <PageActionMenuItem action="hold" {...(isHeld && { label: t('way.unhold') })} />
      <PageActionMenuItem action="network" />
      <PageMenuItem
        label={t('menus.allLinks')}
        icon={Unplug}
        onAction={() => openActionMenu(stores.acts, { of: 'network' }, true)}
      />
      <PageActionMenuItem action="done" />
      <Submenu label={t('menus.selection')} icon={MousePointer2}>
        <PageActionMenuItem action="zoom" icon={ZoomIn} />
        <PageActionMenuItem action="move" />
        <PageActionMenuItem action="message" />
      </Submenu>
    </>
  );
}
