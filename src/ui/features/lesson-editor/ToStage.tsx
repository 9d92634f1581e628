/** The stage may show another run than the scene that is written on: the way to see it. */
import { Eye } from 'lucide-react';
import type { ReactNode } from 'react';
import { useApp, useTick } from '../../state/context/app';
import { Press } from '../../components/Press';
import { isOnStage, showScene } from './onStage';
import { desk } from './ourDesk';

interface Props {
  /** Key of the scene. */
  readonly scene: string;
  readonly label: string;
}

/** Nothing while the scene stands there. */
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
