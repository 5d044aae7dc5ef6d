/* Validates a node against a shape, including the shapes that it refers to. `evaluate` checks a
 * shape's constraints and can collect results. `conforms` only answers yes or no. It stores answers
 * in "memos", one for each "pair" of a node and a shape.
 *
 * SHACL leaves recursion undefined. Here a node conforms to a recursive shape unless a finite chain
 * of reasons shows that it does not (the greatest fixed point). Suppose that a person needs a name
 * and may know only persons, and that A and B know each other. If both have names, both conform. If
 * A has none, A fails, and so does B.
 *
 * Shapes that refer to each other share a `cycle` number, which is 0 for all others. A solver works
 * on one such group with an explicit stack, so that long chains and dense cycles in the data take
 * linear time. Every pair is assumed to conform (`holds`) until it fails. If A has no name:
 * 1. A is `started`. It needs B, which is not, so B is pushed and A's outcome is discarded.
 * 2. B needs A, which is started, so B assumes that A conforms, and is recorded as a dependent of
 * A. B passes, and is `settled` for now.
 * 3. A is evaluated again and fails, so its dependent B is `queued` for a recheck.
 * 4. B is evaluated again, and fails too.
 * A failure is final, so the solver terminates.
 *
 * A shape is "partly ignored" (`partial`) if it, or one that it refers to, has constraints that we
 * cannot check, such as SPARQL. */
#include <stdlib.h>

#include "store/rdf/shacl/run/internal.h"

enum { MEMO_WORTH_STEPS = 64 }; /* a cheaper answer is computed again rather than stored */

struct fc_shacl_solver {
    uint32_t cycle;   /* the group of recursive shapes that it solves */
    uint32_t current; /* the memo being evaluated */
    /* The current pair needs pairs that have not been started. They have been pushed above it, and
     * its evaluation will be repeated after theirs. */
    bool waiting;
    struct fc_shacl_nodes stack;   /* indexes of the memos to evaluate */
    struct fc_shacl_nodes recheck; /* memos with a dependency that failed */
};

static bool conforms(struct fc_shacl_evaluator *evaluator, const struct fc_shacl_shape *shape,
                     fc_shacl_node node);
static bool evaluate(struct fc_shacl_evaluator *evaluator, const struct fc_shacl_shape *shape,
                     fc_shacl_node focus, struct fc_shacl_results *results);

static const struct fc_shacl_traits *traits_of(const struct fc_shacl_evaluator *evaluator,
                                               const struct fc_shacl_shape *shape)
{
    return &evaluator->run->shapes->traits[shape->index];
}

/* Charges one step to the work limit, and returns whether the rest of the check can be skipped. It
 * can if the run has stopped, or if the check has failed and nobody wants its results.
 *
 * The exception is a solver that is waiting for other pairs. It will repeat this check anyway, and
 * the failure may rest on an assumption. Continuing lets it find all the pairs that it needs in one
 * pass. */
static bool spend_step_and_can_stop(const struct fc_shacl_evaluator *evaluator,
                                    const struct fc_shacl_check *check)
{
    if (!fc_shacl_run_spend(evaluator->run, 1))
        return true;
    if (!check->failed || check->results)
        return false;
    return !evaluator->solver || !evaluator->solver->waiting;
}

/* Whether the node conforms to a shape that was checked in full. This is for constraints such as
 * sh:not, where conforming causes a violation. A node that passes a partly ignored shape might not
 * really conform, so the answer is then false, and the case is counted as unchecked. */
static bool certainly_conforms(struct fc_shacl_evaluator *evaluator,
                               const struct fc_shacl_shape *shape, fc_shacl_node node)
{
    bool passes = conforms(evaluator, shape, node), partial = traits_of(evaluator, shape)->partial;
    if (passes && partial)
        evaluator->run->unchecked++;
    return passes && !partial;
}

/* Checks one value against sh:not, sh:and, sh:or, sh:xone or sh:node. */
static void check_logical(struct fc_shacl_evaluator *evaluator, struct fc_shacl_check *check,
                          fc_shacl_node value)
{
    const struct fc_shacl_constraint *constraint = check->constraint;
    if (constraint->component == FC_SHACL_NOT) {
        if (certainly_conforms(evaluator, constraint->shapes[0], value))
            fc_shacl_check_fail(check, value, 0);
        return;
    }

    /* Count the shapes that the value passes. `certain` leaves out the partly ignored ones. */
    size_t passed = 0, certain = 0;
    for (size_t i = 0; i < constraint->shape_count; i++) {
        if (!conforms(evaluator, constraint->shapes[i], value))
            continue;
        passed++;
        if (!traits_of(evaluator, constraint->shapes[i])->partial)
            certain++;
        if (constraint->component == FC_SHACL_OR)
            break;
    }

    /* sh:and and sh:node need all shapes to pass. sh:or and sh:xone need one, and sh:xone also
     * fails on two certain matches. */
    bool valid;
    if (constraint->component == FC_SHACL_AND || constraint->component == FC_SHACL_NODE)
        valid = passed == constraint->shape_count;
    else
        valid = passed > 0 && certain <= 1; /* only sh:xone gets to a second match */
    if (!valid)
        fc_shacl_check_fail(check, value, passed);
}

/* `if_uncertain` is the answer for a node that passes a partly ignored shape. */
static bool matches_shape(struct fc_shacl_evaluator *evaluator, const struct fc_shacl_shape *shape,
                          fc_shacl_node node, bool if_uncertain)
{
    if (if_uncertain)
        return conforms(evaluator, shape, node);
    return certainly_conforms(evaluator, shape, node);
}

/* Checks sh:qualifiedMinCount or sh:qualifiedMaxCount. A value counts if it conforms to the
 * qualified shape and to none of the sibling shapes (sh:qualifiedValueShapesDisjoint). A partly
 * ignored shape can make that uncertain. Doubt favours the data: an uncertain value counts towards
 * a minimum, but not towards a maximum. */
static void check_qualified(struct fc_shacl_evaluator *evaluator, struct fc_shacl_check *check)
{
    const struct fc_shacl_constraint *constraint = check->constraint;
    bool is_minimum = constraint->component == FC_SHACL_QUALIFIED_MIN_COUNT;
    uint64_t count = 0;
    for (size_t i = 0; i < check->values.count && !evaluator->run->stopped; i++) {
        fc_shacl_node value = fc_shacl_check_value(check, i);
        bool counts = matches_shape(evaluator, constraint->shapes[0], value, is_minimum);
        for (size_t k = 0; counts && k < constraint->operands->sibling_count; k++)
            counts =
                !matches_shape(evaluator, constraint->operands->siblings[k], value, !is_minimum);
        if (counts)
            count++;
    }
    if (is_minimum ? count < constraint->number : count > constraint->number)
        fc_shacl_check_fail(check, FC_SHACL_NO_NODE, count);
}

/* Marks the pair as reported in the current call of fc_shacl_evaluate, and returns false if it was
 * marked already. This stops a property shape that contains itself from reporting a node again and
 * again. A shape that is not recursive needs no mark, and always gives true. */
static bool mark_reported(struct fc_shacl_evaluator *evaluator, const struct fc_shacl_shape *shape,
                          fc_shacl_node node)
{
    uint32_t memo = fc_shacl_memo_find(evaluator->run, FC_SHACL_MEMO_CONFORMS, node, shape->index);
    if (traits_of(evaluator, shape)->cycle == 0 || memo == FC_SHACL_NO_MEMO)
        return true;
    bool first = evaluator->run->memos[memo].reported != evaluator->call_number;
    evaluator->run->memos[memo].reported = evaluator->call_number;
    return first;
}

/* Checks one value against `property`, an sh:property of the current shape. */
static void check_property(struct fc_shacl_evaluator *evaluator, struct fc_shacl_check *check,
                           const struct fc_shacl_shape *property, fc_shacl_node value)
{
    if (!check->results) {
        if (!conforms(evaluator, property, value))
            check->failed = true;
        return;
    }
    /* If the current shape has a path, many focus nodes may lead to the same value. So ask for the
     * memoised answer first, and collect results only for a failure that is not yet reported. */
    if (check->shape->path) {
        if (conforms(evaluator, property, value))
            return;
        if (!mark_reported(evaluator, property, value))
            return;
    }
    if (!evaluate(evaluator, property, value, check->results))
        check->failed = true;
}

/* The component table lists the simple components first, then the logical ones, and the qualified
 * counts last. */
static void check_constraint(struct fc_shacl_evaluator *evaluator, struct fc_shacl_check *check)
{
    if (check->constraint->component < FC_SHACL_NOT)
        fc_shacl_check_simple(check);
    else if (check->constraint->component >= FC_SHACL_QUALIFIED_MIN_COUNT)
        check_qualified(evaluator, check);
    else
        for (size_t i = 0; i < check->values.count && !spend_step_and_can_stop(evaluator, check);
             i++)
            check_logical(evaluator, check, fc_shacl_check_value(check, i));
}

/* Checks all constraints of the shape, and returns whether the node passes. `results` may be
 * NULL. */
static bool evaluate(struct fc_shacl_evaluator *evaluator, const struct fc_shacl_shape *shape,
                     fc_shacl_node focus, struct fc_shacl_results *results)
{
    struct fc_shacl_run *run = evaluator->run;
    struct fc_shacl_check check = {.run = run, .shape = shape, .focus = focus, .results = results};
    /* A shape has a "notice" if the compiler ignored some of its own constraints. */
    if (traits_of(evaluator, shape)->has_notice)
        run->unchecked++;
    if (shape->constraint_count + shape->property_count == 0)
        return true;
    static_assert(FC_SHACL_NESTING_MAX == 128, "the message states the limit");
    if (evaluator->depth >= FC_SHACL_NESTING_MAX) {
        fc_shacl_run_stop(run, "shapes are nested more than 128 levels deep");
        return true;
    }

    evaluator->depth++;
    check.values = fc_shacl_path_values(run, shape->path, focus);
    for (size_t i = 0; i < shape->constraint_count && !spend_step_and_can_stop(evaluator, &check);
         i++) {
        check.constraint = &shape->constraints[i];
        check_constraint(evaluator, &check);
    }
    for (size_t i = 0; i < check.values.count && shape->property_count > 0; i++)
        for (size_t k = 0; k < shape->property_count && !spend_step_and_can_stop(evaluator, &check);
             k++)
            check_property(evaluator, &check, shape->properties[k],
                           fc_shacl_check_value(&check, i));

    run->stack.count = check.values.first;
    evaluator->depth--;
    return !check.failed;
}

/* Returns the provisional answer for the pair `index`, which the solver's current pair needs. If
 * that pair has not been started, it is pushed, and the current pair must wait. Otherwise the
 * current pair is recorded as its dependent. No record is needed if the pair has failed, which is
 * final, or if the current pair is waiting and will be evaluated again anyway. */
static bool assume_conforms(struct fc_shacl_evaluator *evaluator, uint32_t index)
{
    struct fc_shacl_solver *solver = evaluator->solver;
    struct fc_shacl_memo *memo = &evaluator->run->memos[index];
    if (!memo->started) {
        solver->waiting = true;
        fc_shacl_nodes_push(evaluator->run, &solver->stack, index);
    } else if (memo->holds && !solver->waiting && fc_shacl_run_spend(evaluator->run, 4)) {
        /* Prepend a link to the memo's list of dependents. A link is two items: the dependent, and
         * the previous head. The head, `first`, is the position just after the newest link, or
         * 0. */
        fc_shacl_nodes_push(evaluator->run, &evaluator->dependents, solver->current);
        fc_shacl_nodes_push(evaluator->run, &evaluator->dependents, memo->first);
        memo->first = evaluator->dependents.count;
    }
    return memo->holds;
}

/* Marks a pair as failed, and queues the pairs that assumed it to conform. */
static void retract_assumption(struct fc_shacl_evaluator *evaluator, uint32_t index)
{
    struct fc_shacl_run *run = evaluator->run;
    run->memos[index].holds = false;
    size_t link_end = run->memos[index].first;
    while (link_end > 0 && !run->stopped) {
        uint64_t dependent = evaluator->dependents.items[link_end - 2];
        link_end = evaluator->dependents.items[link_end - 1];
        if (run->memos[dependent].holds && !run->memos[dependent].queued) {
            run->memos[dependent].queued = true;
            fc_shacl_nodes_push(run, &evaluator->solver->recheck, dependent);
        }
    }
}

/* Evaluates the pair on top of the solver's stack, and pops it unless it must wait for others. */
static void evaluate_top_pair(struct fc_shacl_evaluator *evaluator, struct fc_shacl_solver *solver)
{
    struct fc_shacl_run *run = evaluator->run;
    uint32_t index = (uint32_t)solver->stack.items[solver->stack.count - 1];
    struct fc_shacl_memo pair = run->memos[index];
    solver->current = index;
    solver->waiting = false;
    run->memos[index].started = true;
    /* A pair can be on the stack more than once. It needs no evaluation if it is already settled,
     * or has failed. */
    if (!pair.settled && pair.holds) {
        /* A memo's `operand` is the index of its shape. */
        bool holds = evaluate(evaluator, &run->shapes->list[pair.operand], pair.node, nullptr);
        if (solver->waiting)
            return;
        if (!holds)
            retract_assumption(evaluator, index);
    }
    run->memos[index].settled = true;
    solver->stack.count--;
}

/* Computes the fixed point, starting from the memo `index`. Returns whether that pair conforms. */
static bool solve(struct fc_shacl_evaluator *evaluator, uint32_t cycle, uint32_t index)
{
    struct fc_shacl_run *run = evaluator->run;
    struct fc_shacl_solver solver = {.cycle = cycle}, *outer = evaluator->solver;
    evaluator->solver = &solver;
    fc_shacl_nodes_push(run, &solver.stack, index);
    size_t next = 0;
    while (fc_shacl_run_spend(run, 1)) {
        if (solver.stack.count > 0) {
            evaluate_top_pair(evaluator, &solver);
        } else if (next < solver.recheck.count) {
            uint64_t stale = solver.recheck.items[next++];
            run->memos[stale].queued = run->memos[stale].settled = false;
            fc_shacl_nodes_push(run, &solver.stack, stale);
        } else {
            break;
        }
    }

    evaluator->solver = outer;
    free(solver.stack.items);
    free(solver.recheck.items);
    return run->memos[index].holds;
}

/* Whether the node conforms to the shape, using the memo table. The answer is meaningless once the
 * run has stopped. */
static bool conforms(struct fc_shacl_evaluator *evaluator, const struct fc_shacl_shape *shape,
                     fc_shacl_node node)
{
    struct fc_shacl_run *run = evaluator->run;
    uint32_t cycle = traits_of(evaluator, shape)->cycle;
    if (!fc_shacl_run_spend(run, 2))
        return true;

    uint32_t memo = fc_shacl_memo_find(run, FC_SHACL_MEMO_CONFORMS, node, shape->index);
    /* A shape that is not recursive is simply evaluated. */
    if (cycle == 0 && memo == FC_SHACL_NO_MEMO) {
        uint64_t steps_before = run->steps_left;
        bool holds = evaluate(evaluator, shape, node, nullptr);
        if (steps_before - run->steps_left > MEMO_WORTH_STEPS)
            fc_shacl_memo_add(run, FC_SHACL_MEMO_CONFORMS, node, shape->index, holds);
        return holds;
    }

    /* A new pair of a recursive shape starts out as conforming. While its cycle is being solved,
     * the answer is provisional. Otherwise it is already known, or a new solver finds it. */
    if (memo == FC_SHACL_NO_MEMO)
        memo = fc_shacl_memo_add(run, FC_SHACL_MEMO_CONFORMS, node, shape->index, true);
    if (memo == FC_SHACL_NO_MEMO)
        return true;
    if (evaluator->solver && evaluator->solver->cycle == cycle)
        return assume_conforms(evaluator, memo);
    if (cycle == 0 || run->memos[memo].settled)
        return run->memos[memo].holds;
    return solve(evaluator, cycle, memo);
}

void fc_shacl_evaluate(struct fc_shacl_evaluator *evaluator, const struct fc_shacl_shape *shape,
                       fc_shacl_node focus, struct fc_shacl_results *results)
{
    evaluator->call_number++;
    /* A recursive property shape may lead back to this focus node, which must not be reported
     * twice. */
    if (shape->path && traits_of(evaluator, shape)->cycle != 0 &&
        !conforms(evaluator, shape, focus))
        mark_reported(evaluator, shape, focus);
    evaluate(evaluator, shape, focus, results);
}
