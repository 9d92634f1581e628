/** The links below the answer to "Why is this node in its role?". */
export const whyTexts = {
  'why.showStep': 'Show that step',
  'why.back': 'Return',
  'why.seeAs': 'See as {{node}}',
};
