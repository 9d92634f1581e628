/** Controlled tabs. Put a `TabList` and the selected tab's `TabPanel` anywhere inside `Tabs`. */
import type { ReactNode } from 'react';
import {
  Tab,
  TabList as AriaTabList,
  TabPanel as AriaTabPanel,
  Tabs as AriaTabs,
} from 'react-aria-components';
import './tabs.css';

export interface TabsProps<Id extends string> {
  readonly selected: Id;
  readonly onSelect: (id: Id) => void;
  /** React Aria mounts everything outside the panels a second time, hidden, to collect the tabs. */
  readonly children: ReactNode;
}

export function Tabs<Id extends string>({
  selected,
  onSelect,
  children,
}: TabsProps<Id>): ReactNode {
  return (
    <AriaTabs
      className="tabs"
      selectedKey={selected}
      onSelectionChange={(id) => onSelect(id as Id)}
    >
      {children}
    </AriaTabs>
  );
}

export interface TabListProps {
  readonly label: string;
  readonly tabs: readonly { readonly id: string; readonly label: ReactNode }[];
  /** Called when a mouse or a finger chooses a tab, but not the keyboard. */
  readonly onPointerPress?: (id: string) => void;
}

export function TabList({ label, tabs, onPointerPress }: TabListProps): ReactNode {
  return (
    <AriaTabList className="tabs__list" aria-label={label}>
      {tabs.map((tab) => (
        <Tab
          key={tab.id}
          id={tab.id}
          className="tabs__tab"
          onPress={({ pointerType }) => {
            if (pointerType !== 'keyboard' && pointerType !== 'virtual') onPointerPress?.(tab.id);
          }}
        >
          {tab.label}
        </Tab>
      ))}
    </AriaTabList>
  );
}

export interface TabPanelProps {
  readonly id: string;
  readonly className: string;
  readonly children: ReactNode;
}

/**
 * A tab's content. It is always focusable, so that the arrow keys scroll it instead of controlling
 * playback.
 */
export function TabPanel(props: TabPanelProps): ReactNode {
  return (
    <AriaTabPanel
      key={props.id}
      {...props}
      data-scrolls
      render={(domProps) => <div {...domProps} tabIndex={0} />}
    />
  );
}
