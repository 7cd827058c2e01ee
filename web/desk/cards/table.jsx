import { useI18n } from '../components/context.js';
import { TableHead } from '../components/table.jsx';

/** @param {{headings: string[], children: Children}} props `headings` are keys of the catalogue */
export function Table({ headings, children }) {
  const { t } = useI18n();
  return (
    <table class="cards-table table">
      <TableHead headings={headings.map((key) => t(key))} />
      <tbody>{children}</tbody>
    </table>
  );
}

/** Cells of text that people wrote. @param {{texts: (string | undefined)[]}} props */
export const TextCells = ({ texts }) =>
  texts.map((text, at) => (
    <td key={at}>
      <bdi>{text}</bdi>
    </td>
  ));
