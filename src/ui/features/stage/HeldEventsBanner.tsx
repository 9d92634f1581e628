/**
 * The banner shown in the cluster view while events are on hold, with a button that opens the list
 * of events to choose from.
 */
import { Hourglass } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { NodeId } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { Button } from '../../components/Button';
import { pendingEventTexts } from '../../../i18n/en/pendingEvents';
import { registerUiTranslations } from '../../../i18n/initTranslations';

registerUiTranslations(pendingEventTexts);

/** Returns the nodes named by the last hold command, or null if the hold applies to all nodes. */
function getHeldNodes({ commands, playhead }: RunView): readonly NodeId[] | null {
  const last = commands.findLast(
    ({ command, outcome }) =>
      command.do === 'hold' && outcome?.effect === 'done' && outcome.event < playhead.event,
  );
  const named = last?.command.do === 'hold' && last.command.nodes !== undefined;
  return named ? (last.outcome?.targets ?? null) : null;
}

export function HeldEventsBanner(): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const isChoicePanelOpen = useStore(stores.view, ({ panel }) => panel === 'choosing');
  useSessionTick();
  const { holding } = session.world;
  if (holding.length === 0) return null;
  const nodes = getHeldNodes(session);
  const kinds = holding.map((kind) => t(`choosing.kind.${kind}`)).join(', ');
  return (
    <div
      className={`row row--nowrap callout strong held-line ${isChoicePanelOpen ? 'is-seated' : ''}`}
    >
      <Hourglass size={16} aria-hidden />
      <p>
        {nodes !== null
          ? t('menu.held', { nodes: nodes.join(', ') })
          : holding.length === 3
            ? t('choosing.stage')
            : t('choosing.stagePart', { kinds })}
      </p>
      {!isChoicePanelOpen && (
        <Button
          variant="outlined"
          label={t('choosing.show')}
          onPress={() => stores.view.setState({ panel: 'choosing' })}
        >
          {t('choosing.choose')}
        </Button>
      )}
    </div>
  );
}
