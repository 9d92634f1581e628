/**
 * Compares the algorithms' guarantees: the measured outcome of each class of fault, and the
 * properties that each algorithm states.
 */
import type { TFunction } from 'i18next';
import { Check, ChevronDown, ChevronRight, Minus, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { Fragment, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { FaultOutcomes } from '../../../experiments/faultTable';
import { FAULT_TABLE } from '../../../experiments/faultTable';
import { getLoadedProperties } from '../../../properties/registry';
import { getEntryOf } from '../../../scenario/library/algorithmEntries';
import type { RunView } from '../../../session/types';
import type { ComparedCluster } from '../../state/context/appContext';
import { useComparison } from '../../state/context/currentMode';
import { groupPropertyResultsByCategory } from '../inspector/panels/groupPropertyResults';
import { Button } from '../../components/Button';
import '../../components/table.css';
import './compareDialogs.css';

/** Marks a fault that cannot be applied to a running cluster. */
const NOT_APPLICABLE = 'X';

/** Returns this run's column in the table of measured fault outcomes. */
function getColumnName({ scenario, algorithm }: RunView): string {
  const variant = scenario.params?.['variant'] ?? algorithm.variantNames[0];
  return typeof variant === 'string' ? `${algorithm.id} ${variant}` : getEntryOf(scenario).id;
}

const ASPECTS = ['safe', 'stable'] as const;

const MARK_ICONS = { yes: Check, no: X, unmeasured: Minus } as const;

/**
 * Picks the icon for one aspect of a fault's outcome. `outcome` is a cell of the measured fault
 * table, such as `H S`.
 */
function getMark(outcome: string, aspect: (typeof ASPECTS)[number]): keyof typeof MARK_ICONS {
  if (outcome === 'unmeasured') return outcome;
  if (aspect === 'stable') return /[Sf]/.test(outcome) ? 'no' : 'yes';
  return /[VB]/.test(outcome) ? 'no' : 'yes';
}

/** Says what happened under a fault, and quotes the properties that were violated. */
export function describeOutcome(t: TFunction, fault: FaultOutcomes, run: RunView): string {
  const column = getColumnName(run);
  const [safety, liveness] = (fault.codes[column] ?? 'unmeasured').split(' ');
  const violations = getLoadedProperties(run.algorithm)
    .filter(({ id }) => fault.violated[column]?.includes(id))
    .map(({ claim }) => t('promises.V', { claim: t(claim, { defaultValue: claim }) }));
  const sentences = [fault.splitBrain.includes(column) ? 'B' : safety, liveness]
    .filter((code) => code !== undefined && code !== 'V')
    .map((code) => t(`promises.${code}`));
  return [...sentences, ...violations].join(' ');
}

export function GuaranteesDialog(): ReactNode {
  const { t } = useTranslation();
  const sides = useComparison()?.sides ?? [];
  const columns = sides.map(({ app }) => getColumnName(app.session));
  const rows = FAULT_TABLE.flatMap((fault) => {
    const { id, name, description, codes } = fault;
    const details = sides.map(({ app }) => describeOutcome(t, fault, app.session));
    const outcomes = columns.map((column) => codes[column] ?? 'unmeasured');
    return outcomes.includes(NOT_APPLICABLE) ? [] : [{ id, name, description, outcomes, details }];
  });
  return (
    <div className="stack promises" data-many={sides.length > 2}>
      <p className="dialog__intro">{t('promises.intro')}</p>
      <table className="table">
        <thead>
          <tr>
            <th scope="col" rowSpan={2}>
              {t('promises.fault')}
            </th>
            {sides.map(({ name }) => (
              <th key={name} scope="colgroup" colSpan={ASPECTS.length}>
                <span>{name}</span>
              </th>
            ))}
          </tr>
          <tr className="promises__aspects">
            {sides.flatMap(({ name }) =>
              ASPECTS.map((aspect) => (
                <th key={`${name} ${aspect}`} scope="col">
                  <span>{t(`promises.${aspect}`)}</span>
                </th>
              )),
            )}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ id, ...row }) => (
            <FaultRow key={id} {...row} clusters={sides.map(({ name }) => name)} />
          ))}
        </tbody>
      </table>
      <p className="note">{t('promises.key')}</p>
      <div className="row promises__claims">
        {sides.map((side) => (
          <PropertyList key={side.name} side={side} />
        ))}
      </div>
    </div>
  );
}

interface FaultRowProps {
  readonly name: string;
  readonly description: string;
  readonly clusters: readonly string[];
  /** The measured outcome of this fault for each compared cluster. */
  readonly outcomes: readonly string[];
  readonly details: readonly string[];
}

/**
 * A table row with one icon per outcome of a fault. Clicking the fault's name shows a description
 * of the fault and its outcomes.
 */
function FaultRow({ name, description, clusters, outcomes, details }: FaultRowProps): ReactNode {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <tr>
        <th scope="row">
          <Button
            label={name}
            className="promises__fault"
            icon={isOpen ? ChevronDown : ChevronRight}
            iconSize={16}
            expanded={isOpen}
            onPress={() => setOpen(!isOpen)}
          >
            <span>{name}</span>
          </Button>
        </th>
        {outcomes.flatMap((outcome, index) =>
          ASPECTS.map((aspect) => {
            const mark = getMark(outcome, aspect);
            const Icon = MARK_ICONS[mark];
            return (
              <td key={`${clusters[index]} ${aspect}`} data-mark={mark} data-aspect={aspect}>
                <Icon size={20} strokeWidth={3} aria-hidden />
                <span className="visually-hidden">{t(`promises.${mark}`)}</span>
              </td>
            );
          }),
        )}
      </tr>
      {isOpen && (
        <tr>
          <td className="promises__details" colSpan={1 + ASPECTS.length * clusters.length}>
            <p>{description}.</p>
            {details.map((text, index) => (
              <p key={clusters[index]}>
                <strong>{clusters[index]}:</strong> {text}
              </p>
            ))}
          </td>
        </tr>
      )}
    </>
  );
}

/** Lists an algorithm's properties with their assumptions. */
function PropertyList({ side }: { readonly side: ComparedCluster }): ReactNode {
  const { t } = useTranslation();
  const { session } = side.app;
  const groups = groupPropertyResultsByCategory(
    session.findings(),
    getLoadedProperties(session.algorithm),
  );
  return (
    <details className="disclosure">
      <summary>{t('promises.claims', { name: side.name })}</summary>
      <p>{session.algorithm.idea}</p>
      {groups.map(({ category, findings }) => (
        <Fragment key={category}>
          <h4>{t(`category.${category}`)}</h4>
          <ul className="stack bullets">
            {findings.map(({ id, claim, assumes }) => (
              <li key={id}>
                <strong>{id}</strong> {t(claim, { defaultValue: claim })}
                {assumes !== '' && (
                  <span className="muted"> {t('promises.assumes', { what: assumes })}</span>
                )}
              </li>
            ))}
          </ul>
        </Fragment>
      ))}
    </details>
  );
}
