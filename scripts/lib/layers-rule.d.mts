export declare function importProblem(file: string, imported: string, typeOnly: boolean): string | undefined;
