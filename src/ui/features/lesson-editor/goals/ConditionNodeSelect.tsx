/** Selects the nodes that a condition applies to: any node, one node, or one of several. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeId } from '../../../../engine/protocol';
import { useApp } from '../../../state/context/appContext';
import { Select } from '../../../components/forms/Select';
import { Checkbox } from '../../../components/forms/Checkbox';

type NodeSelection = NodeId | readonly NodeId[] | undefined;

interface Props {
  readonly who: NodeSelection;
  /** The label for the "any node" option. */
  readonly anyone: string;
  readonly onChange: (who: NodeSelection) => void;
}

/** The option value for "any node". It cannot collide with a node ID. */
const ANY = '';
const SOME = ' ';

export function ConditionNodeSelect({ who, anyone, onChange }: Props): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const { ids } = session.world;
  const named = who === undefined ? [] : typeof who === 'string' ? [who] : who;
  const all = [...ids, ...named.filter((id) => !ids.includes(id))];
  const getLabel = (id: NodeId): string =>
    ids.includes(id) ? id : t('goal.stranger', { what: id });
  const isList = who !== undefined && typeof who !== 'string';
  const pick = (value: string): void => {
    if (value === ANY) onChange(undefined);
    else if (value === SOME) onChange(named.length > 0 ? named : ids.slice(0, 1));
    else onChange(value);
  };
  return (
    <>
      <Select
        label={t('goal.who')}
        hideLabel
        value={isList ? SOME : (who ?? ANY)}
        options={[
          { value: ANY, label: anyone },
          ...all.map((id) => ({ value: id, label: getLabel(id) })),
          { value: SOME, label: t(isList ? 'goal.who.of' : 'goal.who.some') },
        ]}
        onChange={pick}
      />
      {isList && (
        <span className="row" role="group" aria-label={t('goal.who.of')}>
          {all.map((id) => (
            <Checkbox
              key={id}
              label={getLabel(id)}
              checked={named.includes(id)}
              onChange={(isOn) => {
                const next = isOn ? [...named, id] : named.filter((one) => one !== id);
                onChange(next.length === 0 ? undefined : next);
              }}
            />
          ))}
        </span>
      )}
    </>
  );
}
