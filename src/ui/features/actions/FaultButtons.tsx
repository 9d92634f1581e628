/** The one-click faults below the cluster view, and the buttons that repair them. */
import { Power, PowerOff, Scissors, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { ButtonProps } from '../../components/Button';
import { Button } from '../../components/Button';
import { getActionShortcut, getPageAction } from '../../state/actions/pageActions';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { hasCutLinksOrBlockedMessages, getQuickAction } from '../../state/player/quickNodeActions';
import { showNotice } from '../../state/stores/noticeStore';
import { selectPointerTool } from '../../state/stores/pointerToolStore';
import { chooseNodesToPartitionOff } from './chooseNodesToPartitionOff';

/**
 * The buttons that inject and repair faults. `offersRestart` is false while the adjacent suggestion
 * already has a Restart button.
 */
export function FaultButtons({ offersRestart }: { readonly offersRestart: boolean }): ReactNode {
  const { t } = useTranslation();
  const { session, controls } = useApp();
  useSessionTick();
  const { world } = session;
  const crash = getQuickAction('crash');
  const crashed = offersRestart ? world.ids.filter((id) => !world.node(id).up) : [];
  const { icon: healIcon } = getPageAction('heal');
  return (
    <div className="faults" role="group" aria-label={t('faults.group')}>
      <FaultButton
        label={t('faults.crash')}
        tip={t('faults.crashTip')}
        icon={PowerOff}
        reasonKey={crash.appliesTo(session, null) ? null : 'faults.noLeader'}
        onPress={() => controls.intervene(crash, null)}
      />
      <PartitionButton />
      <FaultButton
        label={t('button.heal')}
        tip={t('faults.healTip')}
        {...(healIcon !== undefined && { icon: healIcon })}
        shortcut={getActionShortcut('heal')}
        reasonKey={hasCutLinksOrBlockedMessages(session) ? null : 'faults.connected'}
        onPress={() => controls.act({ do: 'heal' })}
      />
      {crashed.length > 0 && (
        <FaultButton
          label={t('faults.restart', { node: crashed[0], count: crashed.length })}
          className="faults__restart"
          icon={Power}
          onPress={() => controls.act({ do: 'restart', node: crashed })}
        />
      )}
    </div>
  );
}

/** While the Partition tool is active, this button turns it off, because touch screens have no Esc key. */
function PartitionButton(): ReactNode {
  const { t } = useTranslation();
  const { session, controls, stores } = useApp();
  const isDrawing = useStore(stores.tool, ({ tool }) => tool === 'knife');
  if (isDrawing) {
    const stopDrawing = (): void => selectPointerTool(stores.tool, 'hand');
    return <FaultButton label={t('faults.stopDrawing')} icon={X} onPress={stopDrawing} />;
  }
  const { groups, ids } = session.world;
  const partition = (): void => {
    const { world, algorithm } = session;
    const usesService = algorithm.presentation.kinds?.[algorithm.candidates]?.place === 'main';
    controls.act({
      do: 'partition',
      groups: [chooseNodesToPartitionOff(world, usesService), ['rest']],
    });
  };
  return (
    <FaultButton
      label={t('faults.partition')}
      tip={t('faults.partitionTip')}
      icon={Scissors}
      reasonKey={
        ids.length < 2 ? 'faults.oneNode' : groups.length > 1 ? 'faults.partitioned' : null
      }
      onPress={partition}
    />
  );
}

interface FaultButtonProps extends ButtonProps {
  /** The i18n key of the reason why the button is disabled. Pressing the button shows the reason. */
  readonly reasonKey?: string | null;
}

function FaultButton({ reasonKey = null, ...button }: FaultButtonProps): ReactNode {
  const { t } = useTranslation();
  return (
    <Button
      variant="outlined"
      {...(reasonKey !== null && {
        disabledReason: t(reasonKey),
        onDisabledPress: () => showNotice({ key: reasonKey, values: {}, tone: 'done', way: null }),
      })}
      {...button}
    >
      {button.label}
    </Button>
  );
}
