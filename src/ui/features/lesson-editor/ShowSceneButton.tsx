/**
 * A button that opens the scene being edited on the stage, which may be showing a different run.
 */
import { Eye } from 'lucide-react';
import type { ReactNode } from 'react';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { Button } from '../../components/Button';
import { isDraftSceneOnStage, openSceneOnStage } from './openSceneOnStage';
import { draftStore } from './draftStoreInstance';

interface Props {
  /** The key that identifies the draft scene being edited. */
  readonly scene: string;
  readonly label: string;
}

/** Renders nothing if the scene is already on the stage. */
export function ShowSceneButton({ scene, label }: Props): ReactNode {
  const app = useApp();
  useSessionTick();
  if (isDraftSceneOnStage(app, scene)) return null;
  const show = (): void => {
    const draftScene = draftStore.store.getState().draft.scenes.find(({ key }) => key === scene);
    if (draftScene !== undefined) void openSceneOnStage(app, draftScene);
  };
  return (
    <Button className="writing__quiet" label={label} icon={Eye} iconSize={16} onPress={show}>
      {label}
    </Button>
  );
}
