/**
 * Compares the algorithms' guarantees: the measured outcome of each class of fault, and the
 * properties that each algorithm states.
 */
import type { ReactNode } from 'react';
import { Fragment } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import measured from '../../../../docs/faults.md?raw';
import { FAULT_TABLE_ROWS } from '../../../lab/faultRows';
import { parseFaultTable, getCellKey } from '../../../lab/faultTable';
import { getLoadedProperties } from '../../../properties/registry';
import type { RunView } from '../../../session/types';
import type { ComparedCluster } from '../../state/context/comparisonStore';
import { comparisonStore } from '../../state/context/comparisonStore';
import { groupResultsByCategory } from '../inspector/checkGroups';

const FAULT_OUTCOMES = parseFaultTable(measured);

/** Marks a fault that cannot be applied to a running cluster. */
const NOT_APPLICABLE = 'X';

/** Returns this run's column in the table of measured fault outcomes. */
function getColumnName({ scenario, algorithm }: RunView): string {
  const variant = scenario.params?.['variant'] ?? algorithm.variantNames[0];
  return typeof variant === 'string' ? `${algorithm.id} ${variant}` : algorithm.id;
}

export function GuaranteesDialog(): ReactNode {
  const { t } = useTranslation();
  const sides = useStore(comparisonStore, ({ now }) => now?.sides) ?? [];
  const columns = sides.map(({ app }) => getColumnName(app.session));
  const rows = FAULT_TABLE_ROWS.flatMap(({ id, description }) => {
    const outcomes = columns.map(
      (column) => FAULT_OUTCOMES.get(getCellKey(column, id)) ?? 'unmeasured',
    );
    return outcomes.includes(NOT_APPLICABLE) ? [] : [{ id, deed: description, letters: outcomes }];
  });
  return (
    <div className="promises">
      <p className="dialog__intro">{t('promises.intro')}</p>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('promises.fault')}</th>
            {sides.map(({ name }) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ id, deed, letters: outcomes }) => (
            <tr key={id}>
              <th scope="row">{deed}</th>
              {outcomes.map((cell, index) => (
                <td key={sides[index]?.name}>
                  {cell
                    .split(' ')
                    .map((letter) => t(`promises.${letter}`))
                    .join(' ')}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {sides.map((side) => (
        <PropertyList key={side.name} side={side} />
      ))}
    </div>
  );
}

/** Lists an algorithm's properties with their assumptions. */
function PropertyList({ side }: { readonly side: ComparedCluster }): ReactNode {
  const { t } = useTranslation();
  const { session } = side.app;
  const { id: algorithm, workload } = session.algorithm;
  const groups = groupResultsByCategory(
    session.findings(),
    getLoadedProperties(algorithm, workload?.id),
  );
  return (
    <section>
      <h3>{t('promises.claims', { name: side.name })}</h3>
      <p>{session.algorithm.idea}</p>
      {groups.map(({ category, findings }) => (
        <Fragment key={category}>
          <h4>{t(`category.${category}`)}</h4>
          <ul>
            {findings.map(({ id, claim, assumes }) => (
              <li key={id}>
                {t(claim, { defaultValue: claim })}
                {assumes !== '' && (
                  <span className="promises__assumes">
                    {' '}
                    {t('promises.assumes', { what: assumes })}
                  </span>
                )}
              </li>
            ))}
          </ul>
        </Fragment>
      ))}
    </section>
  );
}
