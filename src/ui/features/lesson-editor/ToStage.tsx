/**
 * A button that opens the scene being edited on the stage, which may be showing a different run.
 */
import { Eye } from 'lucide-react';
import type { ReactNode } from 'react';
import { useApp, useTick } from '../../state/context/app';
import { Press } from '../../components/Press';
import { isOnStage, showScene } from './onStage';
import { desk } from './ourDesk';

interface Props {
  /** The scene's `key`. */
  readonly scene: string;
  readonly label: string;
}

/** Renders nothing if the scene is already on the stage. */
export function ToStage({ scene, label }: Props): ReactNode {
  const app = useApp();
  useTick();
  if (isOnStage(app, scene)) return null;
  const show = (): void => {
    const whole = desk.store.getState().draft.scenes.find(({ key }) => key === scene);
    if (whole !== undefined) void showScene(app, whole);
  };
  return (
    <Press className="writing__quiet" label={label} icon={Eye} iconSize={16} onPress={show}>
      {label}
    </Press>
  );
}
