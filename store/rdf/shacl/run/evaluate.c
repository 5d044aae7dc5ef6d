/* SHACL leaves recursion undefined. Here a node conforms to a recursive shape unless a finite chain
 * of reasons shows that it does not (the greatest fixed point). A solver computes this with an
 * explicit stack, so that long chains and dense cycles in the data take linear time:
 *
 * - It evaluates a pair of a node and a shape. Pairs that this needs and that have not been started
 *   are pushed, and the evaluation is repeated once they are done.
 * - A pair that has been started is assumed to conform, and its reader is noted as a dependent.
 * - When a pair fails, its dependents are evaluated again. A failure is final, so this ends. */
#include <stdlib.h>

#include "store/rdf/shacl/run/internal.h"

enum { MEMO_WORTH_STEPS = 64 }; /* a cheaper answer is computed again rather than stored */

struct fc_shacl_solver {
    uint32_t cycle;
    uint32_t current;            /* the memo being evaluated */
    bool waiting;                /* it needs pairs that have not been started */
    struct fc_shacl_nodes stack; /* of memos */
    struct fc_shacl_nodes again; /* memos with a dependency that failed */
};

static bool conforms(struct fc_shacl_evaluator *e, const struct fc_shacl_shape *shape,
                     fc_shacl_node node);
static bool evaluate(struct fc_shacl_evaluator *e, const struct fc_shacl_shape *shape,
                     fc_shacl_node focus, struct fc_shacl_results *results);

static const struct fc_shacl_traits *traits_of(const struct fc_shacl_evaluator *e,
                                               const struct fc_shacl_shape *shape)
{
    return &e->run->shapes->traits[shape->index];
}

/* While the solver is waiting, a failure may rest on a guess. Going on finds all missing pairs in
 * one pass. */
static bool is_decided(const struct fc_shacl_evaluator *e, const struct fc_shacl_check *check)
{
    return !fc_shacl_run_spend(e->run, 1) ||
           (check->failed && !check->results && !(e->solver && e->solver->waiting));
}

/* A node that passes a partly ignored shape might not conform to it, so passing such a shape is
 * never the reason for a violation. */
static bool certainly_conforms(struct fc_shacl_evaluator *e, const struct fc_shacl_shape *shape,
                               fc_shacl_node node)
{
    bool passes = conforms(e, shape, node), partial = traits_of(e, shape)->partial;
    e->run->unchecked += passes && partial;
    return passes && !partial;
}

static void check_logical(struct fc_shacl_evaluator *e, struct fc_shacl_check *check,
                          fc_shacl_node value)
{
    const struct fc_shacl_constraint *c = check->constraint;
    size_t passed = 0, certain = 0;
    bool valid;
    if (c->component == FC_SHACL_NOT) {
        valid = !certainly_conforms(e, c->shapes[0], value);
    } else {
        for (size_t i = 0; i < c->shape_count && !(passed && c->component == FC_SHACL_OR); i++) {
            bool passes = conforms(e, c->shapes[i], value);
            passed += passes;
            certain += passes && !traits_of(e, c->shapes[i])->partial;
        }
        bool needs_all = c->component == FC_SHACL_AND || c->component == FC_SHACL_NODE;
        valid = needs_all ? passed == c->shape_count : passed > 0 && certain <= 1;
    }
    if (!valid)
        fc_shacl_check_fail(check, value, passed);
}

static void check_qualified(struct fc_shacl_evaluator *e, struct fc_shacl_check *check)
{
    const struct fc_shacl_constraint *c = check->constraint;
    bool is_minimum = c->component == FC_SHACL_QUALIFIED_MIN_COUNT;
    uint64_t count = 0;
    for (size_t i = 0; i < check->values.count && !e->run->stopped; i++) {
        fc_shacl_node value = fc_shacl_check_value(check, i);
        bool counts = (is_minimum ? conforms : certainly_conforms)(e, c->shapes[0], value);
        for (size_t k = 0; counts && k < c->operands->sibling_count; k++) {
            counts =
                !(is_minimum ? certainly_conforms : conforms)(e, c->operands->siblings[k], value);
        }
        count += counts;
    }
    if (is_minimum ? count < c->number : count > c->number)
        fc_shacl_check_fail(check, FC_SHACL_NO_NODE, count);
}

/* A property shape that contains itself reports each node once for a target. */
static bool is_first_report(struct fc_shacl_evaluator *e, const struct fc_shacl_shape *shape,
                            fc_shacl_node node)
{
    uint32_t memo = fc_shacl_memo_find(e->run, FC_SHACL_ASK_CONFORMS, node, shape->index);
    if (traits_of(e, shape)->cycle == 0 || memo == FC_SHACL_NO_MEMO)
        return true;
    bool first = e->run->memos[memo].reported != e->reports;
    e->run->memos[memo].reported = e->reports;
    return first;
}

/* Many focus nodes can share a value, so a nested shape is first asked through the memo table. */
static void check_property(struct fc_shacl_evaluator *e, struct fc_shacl_check *check,
                           const struct fc_shacl_shape *property, fc_shacl_node value)
{
    if (!check->results) {
        check->failed |= !conforms(e, property, value);
    } else if (!check->shape->path ||
               (!conforms(e, property, value) && is_first_report(e, property, value))) {
        check->failed |= !evaluate(e, property, value, check->results);
    }
}

static void check_constraint(struct fc_shacl_evaluator *e, struct fc_shacl_check *check)
{
    if (check->constraint->component < FC_SHACL_NOT)
        fc_shacl_check_simple(check);
    else if (check->constraint->component >= FC_SHACL_QUALIFIED_MIN_COUNT)
        check_qualified(e, check);
    else
        for (size_t i = 0; i < check->values.count && !is_decided(e, check); i++)
            check_logical(e, check, fc_shacl_check_value(check, i));
}

static bool evaluate(struct fc_shacl_evaluator *e, const struct fc_shacl_shape *shape,
                     fc_shacl_node focus, struct fc_shacl_results *results)
{
    struct fc_shacl_run *run = e->run;
    struct fc_shacl_check check = {.run = run, .shape = shape, .focus = focus, .results = results};
    run->unchecked += traits_of(e, shape)->noticed;
    if (shape->constraint_count + shape->property_count == 0)
        return true;
    _Static_assert(FC_SHACL_NESTING_MAX == 128, "the message states the limit");
    if (e->depth >= FC_SHACL_NESTING_MAX) {
        fc_shacl_run_stop(run, "shapes are nested more than 128 levels deep");
        return true;
    }
    e->depth++;
    check.values = fc_shacl_path_values(run, shape->path, focus);
    for (size_t i = 0; i < shape->constraint_count && !is_decided(e, &check); i++) {
        check.constraint = &shape->constraints[i];
        check_constraint(e, &check);
    }
    for (size_t i = 0; i < check.values.count && shape->property_count > 0; i++)
        for (size_t k = 0; k < shape->property_count && !is_decided(e, &check); k++)
            check_property(e, &check, shape->properties[k], fc_shacl_check_value(&check, i));
    run->stack.count = check.values.first;
    e->depth--;
    return !check.failed;
}

/* Answers a question that the solver's current pair asks about a shape of the same cycle. */
static bool assume(struct fc_shacl_evaluator *e, uint32_t index)
{
    struct fc_shacl_solver *solver = e->solver;
    struct fc_shacl_memo *memo = &e->run->memos[index];
    if (!memo->started) {
        solver->waiting = true;
        fc_shacl_nodes_push(e->run, &solver->stack, index);
    } else if (memo->holds && !solver->waiting && fc_shacl_run_spend(e->run, 4)) {
        fc_shacl_nodes_push(e->run, &e->dependents, solver->current);
        fc_shacl_nodes_push(e->run, &e->dependents, memo->first);
        memo->first = e->dependents.count;
    }
    return memo->holds;
}

static void retract(struct fc_shacl_evaluator *e, uint32_t index)
{
    struct fc_shacl_run *run = e->run;
    run->memos[index].holds = false;
    for (size_t end = run->memos[index].first; end > 0 && !run->stopped;
         end = e->dependents.at[end - 1]) {
        uint64_t dependent = e->dependents.at[end - 2];
        if (run->memos[dependent].holds && !run->memos[dependent].queued) {
            run->memos[dependent].queued = true;
            fc_shacl_nodes_push(run, &e->solver->again, dependent);
        }
    }
}

/* Works on the pair on top of the solver's stack. */
static void advance(struct fc_shacl_evaluator *e, struct fc_shacl_solver *solver)
{
    struct fc_shacl_run *run = e->run;
    uint32_t index = (uint32_t)solver->stack.at[solver->stack.count - 1];
    struct fc_shacl_memo pair = run->memos[index];
    solver->current = index;
    solver->waiting = false;
    run->memos[index].started = true;
    if (!pair.settled && pair.holds) {
        bool holds = evaluate(e, &run->shapes->list[pair.about], pair.node, NULL);
        if (solver->waiting)
            return;
        if (!holds)
            retract(e, index);
    }
    run->memos[index].settled = true;
    solver->stack.count--;
}

static bool solve(struct fc_shacl_evaluator *e, uint32_t cycle, uint32_t index)
{
    struct fc_shacl_run *run = e->run;
    struct fc_shacl_solver solver = {.cycle = cycle}, *outer = e->solver;
    e->solver = &solver;
    fc_shacl_nodes_push(run, &solver.stack, index);
    for (size_t next = 0; fc_shacl_run_spend(run, 1);) {
        if (solver.stack.count > 0) {
            advance(e, &solver);
        } else if (next < solver.again.count) {
            uint64_t stale = solver.again.at[next++];
            run->memos[stale].queued = run->memos[stale].settled = false;
            fc_shacl_nodes_push(run, &solver.stack, stale);
        } else {
            break;
        }
    }
    e->solver = outer;
    free(solver.stack.at);
    free(solver.again.at);
    return run->memos[index].holds;
}

static bool conforms(struct fc_shacl_evaluator *e, const struct fc_shacl_shape *shape,
                     fc_shacl_node node)
{
    struct fc_shacl_run *run = e->run;
    uint32_t cycle = traits_of(e, shape)->cycle;
    if (!fc_shacl_run_spend(run, 2))
        return true;
    uint32_t memo = fc_shacl_memo_find(run, FC_SHACL_ASK_CONFORMS, node, shape->index);
    if (cycle == 0 && memo == FC_SHACL_NO_MEMO) {
        uint64_t before = run->steps_left;
        bool holds = evaluate(e, shape, node, NULL);
        if (before - run->steps_left > MEMO_WORTH_STEPS)
            fc_shacl_memo_add(run, FC_SHACL_ASK_CONFORMS, node, shape->index, holds);
        return holds;
    }
    if (memo == FC_SHACL_NO_MEMO)
        memo = fc_shacl_memo_add(run, FC_SHACL_ASK_CONFORMS, node, shape->index, true);
    if (memo == FC_SHACL_NO_MEMO)
        return true;
    if (e->solver && e->solver->cycle == cycle)
        return assume(e, memo);
    return cycle == 0 || run->memos[memo].settled ? run->memos[memo].holds : solve(e, cycle, memo);
}

void fc_shacl_evaluate(struct fc_shacl_evaluator *e, const struct fc_shacl_shape *shape,
                       fc_shacl_node focus, struct fc_shacl_results *results)
{
    e->reports++;
    if (shape->path && traits_of(e, shape)->cycle != 0 && !conforms(e, shape, focus))
        is_first_report(e, shape, focus);
    evaluate(e, shape, focus, results);
}
