/** The buttons that show a scene's run in the cluster view, and open its faults in Steps. */
import { Eye, Pencil } from 'lucide-react';
import type { ReactNode } from 'react';
import { toggleFaultEditor } from '../../../state/actions/stepsActions';
import type { App } from '../../../state/context/appContext';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { useComparison } from '../../../state/context/currentMode';
import { Button } from '../../../components/Button';
import { listEditableCommands, openCommand } from '../../fault-editor/editFaults';
import { openSceneOnStage } from './openSceneOnStage';
import { isSceneOnStage } from './stagedRun';
import { useEditorTexts } from './useEditorTexts';

interface Props {
  /** The key of the lesson scene being edited. */
  readonly scene: string;
  readonly label: string;
}

function editLatestFault(app: App): void {
  const latest = listEditableCommands(app).findLast(({ us }) => us <= app.session.playhead.us);
  toggleFaultEditor(app);
  if (latest !== undefined) openCommand(app, latest.index);
}

/** Offers to edit the faults instead if the scene's run is already shown. A comparison has no Steps. */
export function ShowSceneButton({ scene, label }: Props): ReactNode {
  const app = useApp();
  const { t } = useEditorTexts();
  const isCompared = useComparison() !== null;
  useSessionTick();
  if (!isSceneOnStage(scene))
    return (
      <Button icon={Eye} onPress={() => void openSceneOnStage(app, scene)}>
        {label}
      </Button>
    );
  return (
    !isCompared && (
      <Button icon={Pencil} onPress={() => editLatestFault(app)}>
        {t('writing.editFaults')}
      </Button>
    )
  );
}
