/** Edits the points of a question or task. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { MAX_POINTS } from '../../../../lessons/limits';
import { NumberField } from '../../../components/forms/TextField';
import { draftStore } from '../drafts/draftStoreInstance';
import { setPoints } from '../drafts/sceneGroupEdits';

interface Props {
  readonly scene: string;
  readonly kind: 'ask' | 'task';
  readonly points: number | undefined;
}

export function PointsField({ scene, kind, points = 1 }: Props): ReactNode {
  const { t } = useTranslation();
  return (
    <NumberField
      label={t('writing.points')}
      value={points}
      min={0}
      max={MAX_POINTS}
      allowsFractions
      onChange={(next) => draftStore.change(setPoints(scene, kind, next), `${scene} points`)}
    />
  );
}
