import { useI18n } from '../components/context.js';

/** @param {{headings: string[], children: import('preact').ComponentChildren}} props `headings` are keys of the catalogue */
export function Table({ headings, children }) {
  const { t } = useI18n();
  return (
    <table class="cards-table">
      <thead>
        <tr>
          {headings.map((key) => (
            <th key={key} scope="col">
              {t(key)}
            </th>
          ))}
        </tr>
      </thead>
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
