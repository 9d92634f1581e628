/**
 * Edits a goal for a scene. The nodes and messages on offer come from the run on the stage, so the
 * scene must be open there.
 */
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import type { Goal } from '../../../scenario/types';
import { useApp, useTick } from '../../state/context/app';
import { GoalForm } from '../goal-editor/GoalForm';
import { computeOn } from './ahead';
import { describeNewLeader } from './ready';
import { isOnStage } from './onStage';
import { ToStage } from './ToStage';
import type { Seen } from './useAhead';
import { isPlayed } from './useAhead';

interface Props {
  /** The scene's `key`. */
  readonly scene: string;
  readonly label: string;
  readonly goal: Goal;
  readonly seen: Seen | null;
  readonly onChange: (goal: Goal) => void;
}

export function GoalPlace({ scene, label, goal, seen, onChange }: Props): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  useTick();
  const isThere = isOnStage(app, scene);
  const endUs = isPlayed(seen) ? (seen.until?.us ?? null) : null;
  useEffect(() => {
    if (!isThere || endUs === null) return undefined;
    let isWanted = true;
    const { session, stores } = app;
    // The goal can only be evaluated on the computed part of the run.
    void computeOn(session, endUs, () => isWanted).then(() =>
      stores.player.setState(({ tick }) => ({ tick: tick + 1 })),
    );
    return () => {
      isWanted = false;
    };
  }, [app, isThere, endUs]);
  if (!isPlayed(seen)) return null;
  if (isThere) {
    return (
      <GoalForm
        label={label}
        goal={goal}
        from={seen.from}
        // A goal needs at least one condition, so removing the last one restores the default.
        onChange={(next) => onChange(next ?? describeNewLeader(seen))}
      />
    );
  }
  return (
    <div className="writing__field">
      <p className="writing__label">{label}</p>
      <ToStage scene={scene} label={t('writing.choose')} />
    </div>
  );
}
