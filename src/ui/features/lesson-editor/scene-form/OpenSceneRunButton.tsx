/**
 * A button that opens the run of the lesson scene being edited, because the cluster view may be
 * showing a different run.
 */
import { Eye } from 'lucide-react';
import type { ReactNode } from 'react';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { Button } from '../../../components/Button';
import { isDraftSceneOnStage, openSceneOnStage } from './openSceneOnStage';
import { draftStore } from '../drafts/draftStoreInstance';

interface Props {
  /** The key of the lesson scene being edited. */
  readonly scene: string;
  readonly label: string;
}

/**
 * A button that opens a lesson scene's run in the cluster view. Renders nothing if that run is
 * already open.
 */
export function ShowSceneButton({ scene, label }: Props): ReactNode {
  const app = useApp();
  useSessionTick();
  if (isDraftSceneOnStage(app, scene)) return null;
  const show = (): void => {
    const draftScene = draftStore.store.getState().draft.scenes.find(({ key }) => key === scene);
    if (draftScene !== undefined) void openSceneOnStage(app, draftScene);
  };
  return (
    <Button icon={Eye} onPress={show}>
      {label}
    </Button>
  );
}
