/** A table's column headings. A null is an empty corner. @param {{headings: Children[]}} props */
export const TableHead = ({ headings }) => (
  <thead>
    <tr>{headings.map((heading) => (heading === null ? <td /> : <th scope="col">{heading}</th>))}</tr>
  </thead>
);
