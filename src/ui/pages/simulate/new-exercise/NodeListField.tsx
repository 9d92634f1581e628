/** A field that names nodes, such as those that have crashed. They can be typed or tapped. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../components/Button';
import { Toolbar } from '../../../components/Toolbar';
import { editDraft } from './draftStore';
import type { NodeField } from './exerciseDraft';
import { listNamedNodes, setDraftNodes } from './exerciseDraft';
import type { FieldProps } from './fieldParts';
import { ExerciseTextField } from './fieldParts';

/** With more nodes, the buttons would fill the form, and typing is quicker. */
const MAX_NODE_BUTTONS = 16;

export function NodeListField(props: FieldProps & { readonly field: NodeField }): ReactNode {
  const { field, draft, values, nodes, problems, definition } = props;
  const { t } = useTranslation();
  const ids = nodes.map((node) => node.id);
  const down = definition.fields.includes('down') ? listNamedNodes(values.down, nodes) : [];
  const live = field === 'starters' ? ids.filter((node) => !down.includes(node)) : undefined;
  // The default starter is only a placeholder, so that the first tap does not seem to deselect it.
  const isDefault = field === 'starters' && props.hasDefaultStarter && values.starters !== '';
  const text = isDefault ? '' : values[field];
  const selected = listNamedNodes(text, nodes, live);
  const isAll = live !== undefined && live.every((node) => selected.includes(node));
  const setText = (next: string): void => editDraft(setDraftNodes(draft, field, next));
  const toggle = (node: string): void => {
    if (selected.includes(node)) setText(selected.filter((other) => other !== node).join(', '));
    else setText(field === 'leader' ? node : [...selected, node].join(', '));
  };
  const label = t(`exercise.${field}`);
  return (
    <div className="exercise__row exercise__row--nodes">
      <ExerciseTextField
        label={label}
        problem={problems[field]}
        placeholder={
          isDefault
            ? t('exercise.starters.default', { node: values.starters })
            : t(`exercise.${field}.empty`)
        }
        value={text}
        onChange={setText}
      />
      {ids.length <= MAX_NODE_BUTTONS && (
        <Toolbar
          label={t('exercise.choose', { field: label })}
          className="row row--tight exercise__chips"
        >
          {ids.map((node) => (
            <Button
              key={node}
              variant="outlined"
              pressed={selected.includes(node)}
              onPress={() => toggle(node)}
            >
              {node}
            </Button>
          ))}
          {live !== undefined && (
            <Button variant="outlined" pressed={isAll} onPress={() => setText(isAll ? '' : 'all')}>
              {t('exercise.all')}
            </Button>
          )}
        </Toolbar>
      )}
    </div>
  );
}
