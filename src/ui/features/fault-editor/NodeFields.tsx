/** The fields that choose nodes: a command's targets, and the groups of a partition. */
import { Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { NodeId } from '../../../engine/protocol';
import { formatTarget } from '../../../session/commands/describeCommand';
import { Button } from '../../components/Button';
import { useApp } from '../../state/context/appContext';

interface TargetsFieldProps {
  readonly label: string;
  readonly targets: readonly string[];
  readonly onChange: (targets: string | readonly string[]) => void;
}

/** Choosing a node replaces a role, such as the leader. */
export function TargetsField({ label, targets, onChange }: TargetsFieldProps): ReactNode {
  const { ids } = useApp().session.world;
  const chosen = targets.filter((target) => ids.includes(target));
  const toggle = (id: NodeId): void => {
    const next = chosen.includes(id) ? chosen.filter((one) => one !== id) : [...chosen, id];
    if (next.length > 0) onChange(next.length === 1 ? next[0]! : next);
  };
  return (
    <div className="fault-editor__nodes" role="group" aria-label={label}>
      <span className="form-field__label">{label}</span>
      <div className="row">
        {targets.map((role, at) => !ids.includes(role) && <b key={at}>{formatTarget(role)}</b>)}
        {ids.map((id) => (
          <Button
            key={id}
            variant="outlined"
            pressed={chosen.includes(id)}
            onPress={() => toggle(id)}
          >
            {id}
          </Button>
        ))}
      </div>
    </div>
  );
}

type Groups = readonly (readonly NodeId[])[];

interface GroupsFieldProps {
  readonly label: string;
  readonly groups: Groups;
  readonly onChange: (groups: Groups) => void;
}

export function GroupsField({ label, groups, onChange }: GroupsFieldProps): ReactNode {
  const { t } = useTranslation();
  const { ids } = useApp().session.world;
  const [hasNewGroup, setHasNewGroup] = useState(false);
  /** Its button is created again in its new group, and takes the focus along. */
  const [moved, setMoved] = useState<NodeId | null>(null);
  const shown = hasNewGroup || groups.length < 2 ? [...groups, []] : groups;
  const move = (id: NodeId, from: number): void => {
    const to = shown.at(-1)?.length === 0 ? shown.length - 1 : (from + 1) % shown.length;
    const next = shown.map((group, at) =>
      ids.filter((one) => (one === id ? at === to : group.includes(one))),
    );
    setHasNewGroup(false);
    setMoved(id);
    onChange(next.filter((group) => group.length > 0));
  };
  return (
    <div className="fault-editor__nodes" role="group" aria-label={label}>
      <span className="form-field__label">{label}</span>
      <div className="row" onBlur={() => setMoved(null)}>
        {shown.map((group, at) => (
          <div
            key={at}
            className="row fault-editor__group"
            role="group"
            aria-label={t('faultEditor.group', { number: at + 1 })}
          >
            {group.map((id) => (
              <Button
                key={id}
                variant="outlined"
                autoFocus={id === moved}
                onPress={() => move(id, at)}
              >
                {id}
              </Button>
            ))}
          </div>
        ))}
        <Button
          label={t('faultEditor.addGroup')}
          icon={Plus}
          iconSize={16}
          pressed={hasNewGroup}
          onPress={() => setHasNewGroup(!hasNewGroup)}
        />
        <span className="note">{t('faultEditor.groupsHint')}</span>
      </div>
    </div>
  );
}
