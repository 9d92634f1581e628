/** Lists the commands and settings of the open exercise that have no field, and lets the user drop them. */
import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { EditableExercise } from '../../../../scenario/exercise/editExercise';
import type { Command } from '../../../../engine/protocol';
import { describePlannedCommand } from '../../../../session/exercises/describeExercise';
import { draftStore, editDraft } from './draftStore';
import type { FieldProps } from './fieldParts';
import { FieldProblem, getProblemId } from './fieldParts';
import { Checkbox } from '../../../components/forms/Checkbox';

function describePart(
  path: string,
  { scenario, original }: EditableExercise,
  t: TFunction,
): string {
  const [kind = '', ...names] = path.split('.');
  const value = original.get(path);
  if (kind === 'commands') return describePlannedCommand(scenario, value as Command);
  const setting = `${names.at(-1) ?? kind} = ${JSON.stringify(value)}`;
  if (kind === 'nodes') return t('exercise.kept.nodes', { node: names[0], setting });
  return t([`exercise.kept.${kind}`, 'exercise.kept.other'], { setting });
}

export function KeptPartsField({ draft, problems }: FieldProps): ReactNode {
  const { t } = useTranslation();
  const id = useId();
  const exercise = useStore(draftStore, (state) => state.exercise);
  if (exercise === null || exercise.hiddenParts.length === 0)
    return <FieldProblem field="kept" problems={problems} />;
  const { dropped = [] } = draft;
  return (
    <div className="exercise__row" role="group" aria-labelledby={id}>
      <span id={id} className="exercise__label">
        {t('exercise.kept')}
      </span>
      <div className="stack stack--tight">
        {exercise.hiddenParts.map((path) => {
          const field = `kept.${path}`;
          const isInvalid = field in problems;
          return (
            <div key={path}>
              <Checkbox
                className="exercise__kept"
                label={describePart(path, exercise, t)}
                checked={!dropped.includes(path)}
                aria-invalid={isInvalid}
                aria-describedby={isInvalid ? getProblemId(field) : undefined}
                onChange={(isKept) => {
                  const others = dropped.filter((one) => one !== path);
                  editDraft({ ...draft, dropped: isKept ? others : [...others, path] });
                }}
              />
              <FieldProblem field={field} problems={problems} prefix={t('exercise.kept.problem')} />
            </div>
          );
        })}
        <FieldProblem field="kept" problems={problems} />
      </div>
    </div>
  );
}
